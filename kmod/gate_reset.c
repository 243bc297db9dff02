// SPDX-License-Identifier: GPL-2.0
/*
 * SG_SCSI_RESET and the error handler both call the driver through the host's template, and the
 * kernel has no hook before that.  So a host behind a closed gate has a copy of its template, with
 * other reset handlers.  While the gate is open, the host is untouched.
 */
#include "gate_reset.h"

#include <linux/blkdev.h>
#include <linux/module.h>
#include <linux/slab.h>
#include <linux/wait.h>
#include <scsi/scsi_cmnd.h>
#include <scsi/scsi_device.h>
#include <scsi/scsi_host.h>

/* Readers of a template take no lock, so @copy outlives its hosts. */
struct tocsin_reset_gate {
	struct list_head list;
	typeof_member(struct Scsi_Host, hostt) original;
	struct scsi_host_template copy;
};

static LIST_HEAD(gates);
static DECLARE_WAIT_QUEUE_HEAD(opened);

static int device_reset(struct scsi_cmnd *command);

/* Return: NULL for a driver's own template. */
static struct tocsin_reset_gate *gate_of(const struct scsi_host_template *template)
{
	if (template->eh_device_reset_handler != device_reset)
		return NULL;
	return container_of((void *)template, struct tocsin_reset_gate, copy);
}

static const struct scsi_host_template *driver_of(const struct scsi_cmnd *command)
{
	const struct scsi_host_template *template = READ_ONCE(command->device->host->hostt);
	const struct tocsin_reset_gate *gate = gate_of(template);

	return gate ? gate->original : template;
}

/*
 * The error handler waits, because it would take the device offline after a refusal.  A program
 * is refused, because its wait would stop all devices of the host, also the node's own disk.
 */
static int reset_run(struct scsi_cmnd *command, int (*handler)(struct scsi_cmnd *), bool exempt)
{
	struct Scsi_Host *host = command->device->host;
	int result;

	if (!handler || (!exempt && current != host->ehandler) || !try_module_get(THIS_MODULE))
		return FAILED;
	wait_event_idle(opened, exempt || !gate_of(READ_ONCE(host->hostt)));
	result = handler(command);
	module_put(THIS_MODULE);
	return result;
}

static int device_reset(struct scsi_cmnd *command)
{
	return reset_run(command, driver_of(command)->eh_device_reset_handler,
			 !blk_queue_quiesced(command->device->request_queue));
}

static int target_reset(struct scsi_cmnd *command)
{
	return reset_run(command, driver_of(command)->eh_target_reset_handler, false);
}

static int bus_reset(struct scsi_cmnd *command)
{
	return reset_run(command, driver_of(command)->eh_bus_reset_handler, false);
}

static int host_reset(struct scsi_cmnd *command)
{
	return reset_run(command, driver_of(command)->eh_host_reset_handler, false);
}

struct tocsin_reset_gate *tocsin_resets_prepare(struct Scsi_Host *host)
{
	struct tocsin_reset_gate *known = gate_of(host->hostt), *gate;

	if (known)
		return known;
	gate = kzalloc(sizeof(*gate), GFP_KERNEL);
	if (!gate)
		return NULL;
	gate->original = host->hostt;
	memcpy(&gate->copy, host->hostt, sizeof(gate->copy));
	gate->copy.eh_device_reset_handler = device_reset;
	gate->copy.eh_target_reset_handler = target_reset;
	gate->copy.eh_bus_reset_handler = bus_reset;
	gate->copy.eh_host_reset_handler = host_reset;
	/* The address alone may be that of a driver that was unloaded. */
	list_for_each_entry(known, &gates, list) {
		if (known->original == gate->original &&
		    !memcmp(&known->copy, &gate->copy, sizeof(gate->copy))) {
			kfree(gate);
			return known;
		}
	}
	list_add(&gate->list, &gates);
	return gate;
}

void tocsin_resets_exit(void)
{
	struct tocsin_reset_gate *gate, *next;

	synchronize_rcu();
	list_for_each_entry_safe(gate, next, &gates, list)
		kfree(gate);
	INIT_LIST_HEAD(&gates);
}

void tocsin_resets_close(struct tocsin_reset_gate *gate, struct Scsi_Host *host)
{
	/* The copy may be new. */
	smp_store_release(&host->hostt, &gate->copy);
}

void tocsin_resets_open(struct tocsin_reset_gate *gate, struct Scsi_Host *host)
{
	WRITE_ONCE(host->hostt, gate->original);
	wake_up_all(&opened);
}

/* Each caller of a handler enters the recovery under this lock, and reads the template later. */
bool tocsin_resets_pending(struct Scsi_Host *host)
{
	unsigned long flags;
	bool pending;

	spin_lock_irqsave(host->host_lock, flags);
	pending = scsi_host_in_recovery(host);
	spin_unlock_irqrestore(host->host_lock, flags);
	return pending;
}
