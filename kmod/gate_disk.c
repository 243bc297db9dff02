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

#include "clock.h"
#include "compat_gate.h"
#include "gate_request.h"
#include "gate_reset.h"
#include "log.h"

/* So long cmlvmd's word holds that a disk is reserved. cmlvmd repeats it every 10 s. */
#define RESERVED_NS	(60 * NSEC_PER_SEC)

enum transport {
	TRANSPORT_HARDWARE,	/* or unknown: a reset may call its writes back */
	TRANSPORT_VIRTIO,	/* the hypervisor ends its writes, also after a reset */
	TRANSPORT_NETWORK,	/* its requests wait behind the packet gate */
	TRANSPORT_STACKED,	/* its requests wait at a lower gate, so it has none */
};

/* By the function that takes the requests; nothing else tells NVMe's transports apart. */
static const struct {
	const char *function;
	enum transport transport;
} drivers[] = {
	{ "virtio_queue_rq", TRANSPORT_VIRTIO },
	{ "nvme_tcp_queue_rq", TRANSPORT_NETWORK },
	{ "nbd_queue_rq", TRANSPORT_NETWORK },
	{ "rbd_queue_rq", TRANSPORT_NETWORK },
	{ "dm_mq_queue_rq", TRANSPORT_STACKED },
	{ "loop_queue_rq", TRANSPORT_STACKED },
};

/**
 * struct unit - a disk or a SCSI device
 * @list: in units
 * @exemption: in exempted, if @exempt
 * @dev: valid while it is listed, and so are @queue and @scsi
 * @queue: its requests
 * @scsi: NULL for other devices
 * @resets: of the host of @scsi; NULL if the packet gate stops them
 * @file: tocsin_gate in the directory of a disk that has a gate
 * @reserved_ns: until then the disk counts as reserved
 * @transport: where its requests go
 * @exempt: the node needs it while it is isolated
 * @shut: this module has quiesced @queue
 * @barred: and new requests wait before they take a tag
 * @drained: and the hardware has no request that must end first
 * @leaving: its removal waits for the opening
 */
struct unit {
	struct list_head list;
	struct list_head exemption;
	struct device *dev;
	struct request_queue *queue;
	struct scsi_device *scsi;
	struct tocsin_reset_gate *resets;
	struct device_attribute file;
	atomic64_t reserved_ns;
	enum transport transport;
	bool exempt;
	bool shut;
	bool barred;
	bool drained;
	bool leaving;
};

static DEFINE_MUTEX(units_lock);
static LIST_HEAD(units);
static LIST_HEAD(exempted);
static DECLARE_WAIT_QUEUE_HEAD(opened);
static const struct device_type *whole_disk;
static bool incomplete;
static bool closed;
static u64 closed_ns;

static enum transport transport_of(const struct unit *unit)
{
	const char *host = unit->scsi ? unit->scsi->host->hostt->proc_name : NULL;
	char function[32];
	unsigned int i;

	if (!queue_is_mq(unit->queue))
		return TRANSPORT_STACKED;
	if (host && !strcmp(host, "iscsi_tcp"))
		return TRANSPORT_NETWORK;
	if (host && !strcmp(host, "virtio_scsi"))
		return TRANSPORT_VIRTIO;
	scnprintf(function, sizeof(function), "%ps", unit->queue->mq_ops->queue_rq);
	for (i = 0; i < ARRAY_SIZE(drivers); i++)
		if (strstarts(function, drivers[i].function))
			return drivers[i].transport;
	return TRANSPORT_HARDWARE;
}

/* ---- the file tocsin_gate ---- */

static bool is_reserved(const struct unit *unit, u64 at_ns)
{
	return at_ns < atomic64_read(&unit->reserved_ns);
}

static ssize_t file_show(struct device *dev, struct device_attribute *file, char *text)
{
	const struct unit *unit = container_of(file, struct unit, file);
	const char *word = "waits";

	if (READ_ONCE(unit->exempt))
		word = "exempt";
	else if (unit->transport == TRANSPORT_NETWORK)
		word = "network";
	else if (is_reserved(unit, tocsin_clock_ns()))
		word = "reserved";
	else if (unit->transport == TRANSPORT_VIRTIO)
		word = "virtio";
	return sysfs_emit(text, "%s\n", word);
}

static ssize_t file_store(struct device *dev, struct device_attribute *file, const char *text,
			  size_t size)
{
	struct unit *unit = container_of(file, struct unit, file);

	if (!capable(CAP_SYS_RAWIO))
		return -EPERM;
	if (sysfs_streq(text, "reserved"))
		atomic64_set(&unit->reserved_ns, tocsin_clock_ns() + RESERVED_NS);
	else if (sysfs_streq(text, "unreserved"))
		atomic64_set(&unit->reserved_ns, 0);
	else
		return -EINVAL;
	return size;
}

static int file_add(struct unit *unit)
{
	if (unit->dev->type != whole_disk || unit->transport == TRANSPORT_STACKED)
		return 0;
	unit->file = (struct device_attribute)__ATTR(tocsin_gate, 0644, file_show, file_store);
	sysfs_attr_init(&unit->file.attr);
	return device_create_file(unit->dev, &unit->file);
}

/* cmlvmd cannot ask a disk behind a shut gate, so that time does not count. */
static void reservation_extend(struct unit *unit)
{
	u64 until_ns = atomic64_read(&unit->reserved_ns);

	if (closed_ns < until_ns)
		atomic64_cmpxchg(&unit->reserved_ns, until_ns,
				 tocsin_clock_ns() + min_t(u64, until_ns - closed_ns, RESERVED_NS));
}

/* ---- one unit ---- */

static bool shares_tags_with_exempt(const struct unit *unit)
{
	const struct unit *other;

	list_for_each_entry(other, &exempted, exemption)
		if (other->queue->tag_set == unit->queue->tag_set)
			return true;
	return false;
}

/* The unit may still be shut from the last time. */
static void unit_shut(struct unit *unit)
{
	if (unit->exempt || unit->transport == TRANSPORT_STACKED)
		return;
	unit->drained = unit->transport == TRANSPORT_NETWORK;
	if (unit->resets)
		tocsin_resets_close(unit->resets, unit->scsi->host);
	if (unit->shut)
		return;
	/* This bars the entry as a freeze does, but has no owner and needs no empty queue. */
	unit->barred = shares_tags_with_exempt(unit);
	if (unit->barred)
		blk_set_pm_only(unit->queue);
	blk_mq_quiesce_queue_nowait(unit->queue);
	unit->shut = true;
}

static void unit_open(struct unit *unit)
{
	blk_mq_unquiesce_queue(unit->queue);
	if (unit->barred)
		blk_clear_pm_only(unit->queue);
	reservation_extend(unit);
	WRITE_ONCE(unit->shut, false);
}

/* Only one of the two units of a SCSI disk has the file. */
static bool queue_is_reserved(const struct request_queue *queue)
{
	const struct unit *unit;

	list_for_each_entry(unit, &units, list)
		if (unit->queue == queue && is_reserved(unit, closed_ns))
			return true;
	return false;
}

/* gates.rst, Requests under way, has the argument for each case. */
static bool unit_is_drained(const struct unit *unit)
{
	enum tocsin_effect effect = tocsin_requests_effect(unit->queue, unit->scsi);

	if (effect == TOCSIN_EFFECT_UNKNOWN ||
	    (unit->resets && tocsin_resets_pending(unit->scsi->host)))
		return false;
	return effect == TOCSIN_EFFECT_NONE || queue_is_reserved(unit->queue) ||
	       (effect == TOCSIN_EFFECT_WRITE && unit->transport == TRANSPORT_VIRTIO);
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
	if (file_add(unit))
		WRITE_ONCE(incomplete, true);
	mutex_lock(&units_lock);
	if (unit->scsi && unit->transport != TRANSPORT_NETWORK) {
		unit->resets = tocsin_resets_prepare(unit->scsi->host);
		if (!unit->resets)
			WRITE_ONCE(incomplete, true);
	}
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
		if (unit->exempt)
			list_del(&unit->exemption);
		mutex_unlock(&units_lock);
		if (unit->file.show)
			device_remove_file(dev, &unit->file);
		kfree(unit);
		return;
	}
	mutex_unlock(&units_lock);
}

/* ---- all units ---- */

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
	if (err) {
		class_interface_unregister(&disk_interface);
		tocsin_resets_exit();
	}
	return err;
}

void tocsin_disks_exit(void)
{
	if (IS_REACHABLE(CONFIG_SCSI))
		scsi_unregister_interface(&scsi_interface);
	class_interface_unregister(&disk_interface);
	tocsin_resets_exit();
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
	INIT_LIST_HEAD(&exempted);
	list_for_each_entry(unit, &units, list)
		if (unit->exempt)
			list_add(&unit->exemption, &exempted);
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
	closed_ns = tocsin_clock_ns();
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
		unit->drained = unit_is_drained(unit);
		if (!unit->drained)
			tocsin_obstacle_note(found, CORE_OBSTACLE_REQUESTS, dev_name(unit->dev));
	}
	mutex_unlock(&units_lock);
}

/* What waits to enter a barred queue is no request yet, so it may be a write. */
static bool unit_holds_writes(const struct unit *unit)
{
	return unit->shut && (wq_has_sleeper(&unit->queue->mq_freeze_wq) ||
			      tocsin_requests_all_effect(unit->queue, unit->scsi));
}

bool tocsin_disks_hold_writes(void)
{
	struct unit *unit;
	bool found = false;

	mutex_lock(&units_lock);
	list_for_each_entry(unit, &units, list) {
		found = unit_holds_writes(unit);
		if (found) {
			tocsin_printk(KERN_CRIT "tocsin: a write waits at the gate of %s\n",
				      dev_name(unit->dev));
			break;
		}
	}
	mutex_unlock(&units_lock);
	return found;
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
		if (!unit->shut)
			continue;
		if (unit->resets)
			tocsin_resets_open(unit->resets, unit->scsi->host);
		if (!all && transport_is_down(unit))
			done = false;
		else
			unit_open(unit);
	}
	mutex_unlock(&units_lock);
	wake_up_all(&opened);
	return done;
}
