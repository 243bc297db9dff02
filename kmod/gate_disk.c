// SPDX-License-Identifier: GPL-2.0
/*
 * The disk gate quiesces the lowest request queues: those of all disks, with NVMe's hidden paths,
 * and those of all SCSI devices, with tapes and changers.  A SCSI disk is listed as both.
 */
#include "gate.h"

#include <linux/slab.h>
#include <linux/wait.h>
#include <scsi/scsi_device.h>
#include <scsi/scsi_driver.h>
#include <scsi/scsi_host.h>

#include "compat_gate.h"

enum transport {
	TRANSPORT_HARDWARE,	/* or unknown: its requests must end before the gate is shut */
	TRANSPORT_NETWORK,	/* its requests wait behind the packet gate */
	TRANSPORT_STACKED,	/* its requests wait at a lower gate, so it has none */
};

/* By the function that takes the requests; nothing else tells NVMe's transports apart. */
static const struct {
	const char *function;
	enum transport transport;
} drivers[] = {
	{ "nvme_tcp_queue_rq", TRANSPORT_NETWORK },
	{ "nbd_queue_rq", TRANSPORT_NETWORK },
	{ "rbd_queue_rq", TRANSPORT_NETWORK },
	{ "dm_mq_queue_rq", TRANSPORT_STACKED },
	{ "loop_queue_rq", TRANSPORT_STACKED },
};

/**
 * struct unit - a disk or a SCSI device
 * @list: in units
 * @dev: valid while it is listed, and so are @queue and @scsi
 * @queue: its requests
 * @scsi: NULL for other devices
 * @transport: where its requests go
 * @exempt: the node needs it while it is isolated
 * @shut: this module has quiesced @queue
 * @drained: and no request is with the hardware
 * @leaving: its removal waits for the opening
 */
struct unit {
	struct list_head list;
	struct device *dev;
	struct request_queue *queue;
	struct scsi_device *scsi;
	enum transport transport;
	bool exempt;
	bool shut;
	bool drained;
	bool leaving;
};

static DEFINE_MUTEX(units_lock);
static LIST_HEAD(units);
static DECLARE_WAIT_QUEUE_HEAD(opened);
static const struct device_type *whole_disk;
static bool incomplete;
static bool closed;

static enum transport transport_of(const struct unit *unit)
{
	char function[32];
	unsigned int i;

	if (!queue_is_mq(unit->queue))
		return TRANSPORT_STACKED;
	if (unit->scsi && !strcmp(unit->scsi->host->hostt->proc_name ?: "", "iscsi_tcp"))
		return TRANSPORT_NETWORK;
	scnprintf(function, sizeof(function), "%ps", unit->queue->mq_ops->queue_rq);
	for (i = 0; i < ARRAY_SIZE(drivers); i++)
		if (strstarts(function, drivers[i].function))
			return drivers[i].transport;
	return TRANSPORT_HARDWARE;
}

static void unit_shut(struct unit *unit)
{
	if (unit->shut || unit->exempt || unit->transport == TRANSPORT_STACKED)
		return;
	blk_mq_quiesce_queue_nowait(unit->queue);
	unit->shut = true;
	unit->drained = unit->transport == TRANSPORT_NETWORK;
}

/* Before anybody can open the device. */
static int unit_add(struct device *dev, struct request_queue *queue)
{
	struct unit *unit = kzalloc(sizeof(*unit), GFP_KERNEL);

	if (!unit) {
		WRITE_ONCE(incomplete, true);
		return -ENOMEM;
	}
	unit->dev = dev;
	unit->queue = queue;
	if (IS_REACHABLE(CONFIG_SCSI) && dev->parent && scsi_is_sdev_device(dev->parent))
		unit->scsi = to_scsi_device(dev->parent);
	unit->transport = transport_of(unit);
	mutex_lock(&units_lock);
	list_add_tail(&unit->list, &units);
	if (closed)
		unit_shut(unit);
	mutex_unlock(&units_lock);
	return 0;
}

static int disk_add(struct device *dev COMPAT_CLASS_INTERFACE)
{
	return dev->type == whole_disk ? unit_add(dev, dev_to_disk(dev)->queue) : 0;
}

static int scsi_add(struct device *dev COMPAT_CLASS_INTERFACE)
{
	return unit_add(dev, to_scsi_device(dev->parent)->request_queue);
}

/* Opening the queue now would let its requests out, and afterwards the queue is gone. */
static void unit_remove(struct device *dev COMPAT_CLASS_INTERFACE)
{
	struct unit *unit;

	mutex_lock(&units_lock);
	list_for_each_entry(unit, &units, list) {
		if (unit->dev != dev)
			continue;
		unit->leaving = true;
		while (unit->shut) {
			mutex_unlock(&units_lock);
			wait_event_idle(opened, !READ_ONCE(unit->shut));
			mutex_lock(&units_lock);
		}
		list_del(&unit->list);
		kfree(unit);
		break;
	}
	mutex_unlock(&units_lock);
}

static struct class_interface disk_interface = { .add_dev = disk_add, .remove_dev = unit_remove };
static struct class_interface scsi_interface = { .add_dev = scsi_add, .remove_dev = unit_remove };

int tocsin_disks_init(void)
{
	/* The class and the type of disks are not exported, but each disk points to them. */
	struct gendisk *sample = compat_disk_alloc();
	int err;

	if (IS_ERR_OR_NULL(sample))
		return -ENOMEM;
	disk_interface.class = disk_to_dev(sample)->class;
	whole_disk = disk_to_dev(sample)->type;
	put_disk(sample);
	err = class_interface_register(&disk_interface);
	if (err || !IS_REACHABLE(CONFIG_SCSI))
		return err;
	err = scsi_register_interface(&scsi_interface);
	if (err)
		class_interface_unregister(&disk_interface);
	return err;
}

void tocsin_disks_exit(void)
{
	if (IS_REACHABLE(CONFIG_SCSI))
		scsi_unregister_interface(&scsi_interface);
	class_interface_unregister(&disk_interface);
}

static struct request_queue *queue_find(const char *name)
{
	struct unit *unit;

	list_for_each_entry(unit, &units, list)
		if (!strcmp(dev_name(unit->dev), name))
			return unit->queue;
	return NULL;
}

/* The names are not kept: a disk that gets one of them later may be shared. */
int tocsin_disks_exempt(const struct tocsin_exempt *exempt)
{
	struct unit *unit;
	unsigned int i;
	int err = -ENOENT;

	mutex_lock(&units_lock);
	for (i = 0; i < exempt->disk_count; i++)
		if (!queue_find(exempt->disk[i]))
			goto out;
	list_for_each_entry(unit, &units, list)
		unit->exempt = false;
	for (i = 0; i < exempt->disk_count; i++) {
		struct request_queue *queue = queue_find(exempt->disk[i]);

		list_for_each_entry(unit, &units, list)
			unit->exempt |= unit->queue == queue;
	}
	err = 0;
out:
	mutex_unlock(&units_lock);
	return err;
}

void tocsin_disks_survey(struct tocsin_obstacle *found)
{
	struct unit *unit;

	if (READ_ONCE(incomplete))
		tocsin_obstacle_note(found, CORE_OBSTACLE_MEMORY, "");
	mutex_lock(&units_lock);
	list_for_each_entry(unit, &units, list)
		if (unit->exempt && unit->transport == TRANSPORT_NETWORK &&
		    unit->dev->type == whole_disk)
			tocsin_obstacle_note(found, CORE_OBSTACLE_NETWORK_DISK,
					     dev_name(unit->dev));
	mutex_unlock(&units_lock);
}

void tocsin_disks_close(void)
{
	struct unit *unit;

	mutex_lock(&units_lock);
	closed = true;
	list_for_each_entry(unit, &units, list)
		unit_shut(unit);
	mutex_unlock(&units_lock);
}

void tocsin_disks_drain(struct tocsin_obstacle *found)
{
	struct unit *unit;

	mutex_lock(&units_lock);
	list_for_each_entry(unit, &units, list) {
		if (!unit->shut || unit->drained)
			continue;
		/* The caller's grace period covers only drivers that do not sleep. */
		if (unit->queue->tag_set->flags & BLK_MQ_F_BLOCKING)
			compat_quiesce_wait(unit->queue);
		unit->drained = !blk_mq_queue_inflight(unit->queue);
		if (!unit->drained)
			tocsin_obstacle_note(found, CORE_OBSTACLE_REQUESTS, dev_name(unit->dev));
	}
	mutex_unlock(&units_lock);
}

/* After its recovery timeout, iSCSI fails every request until it has logged in again. */
static bool transport_is_down(const struct unit *unit)
{
	return unit->scsi && !unit->leaving &&
	       (READ_ONCE(unit->scsi->sdev_state) == SDEV_TRANSPORT_OFFLINE ||
		scsi_device_blocked(unit->scsi));
}

bool tocsin_disks_open(bool all)
{
	struct unit *unit;
	bool done = true;

	mutex_lock(&units_lock);
	closed = false;
	list_for_each_entry(unit, &units, list) {
		if (unit->shut && !all && transport_is_down(unit)) {
			done = false;
		} else if (unit->shut) {
			blk_mq_unquiesce_queue(unit->queue);
			WRITE_ONCE(unit->shut, false);
		}
	}
	mutex_unlock(&units_lock);
	wake_up_all(&opened);
	return done;
}
