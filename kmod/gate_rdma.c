// SPDX-License-Identifier: GPL-2.0
/*
 * Nothing can stop an RDMA device that is in use, so the gate refuses the first use.  ib_core has
 * no hook for that, but each device has its own copy of the driver's operations.
 *
 * A user needs two of them before the device sends: alloc_ucontext and then mmap or create_qp,
 * or create_qp and then modify_qp.  ib_core lists the user between the two.  So a user whom the
 * survey after the closing misses is refused at the second step.
 */
#include "gate_rdma.h"

#include <linux/cpu.h>
#include <linux/module.h>
#include <rdma/ib_verbs.h>

#include "compat_gate.h"

/* A client of NFS tries again after this error. */
#define REFUSAL		(-ENETUNREACH)

/* As ib_core's struct rdma_restrack_root, whose header is private. */
struct resources {
	struct xarray entries;
	u32 next_id;
};

/*
 * @driver: the device's operations while the gate is open
 * @drained: a survey has found no user since the gate closed
 */
struct rdma_gate {
	struct list_head list;
	struct ib_device *device;
	struct ib_device_ops driver;
	bool drained;
};

/* Protects these two, and the registration of the class interface. */
static DEFINE_MUTEX(attach_lock);
static bool serving;
static struct module *core_module;

/* Protects what follows. It is the innermost lock but for those of the resources. */
static DEFINE_MUTEX(devices_lock);
static LIST_HEAD(gates);
static bool closed, has_closed, memory_lacked;

static struct rdma_gate *gate_of(const struct device *dev)
{
	struct rdma_gate *gate;

	list_for_each_entry(gate, &gates, list)
		if (&gate->device->dev == dev)
			return gate;
	return NULL;
}

/* Drivers keep such queue pairs for themselves. IPoIB is an obstacle of the packet gate. */
static bool is_management(const struct ib_qp *qp)
{
	return !qp->uobject && (qp->qp_type == IB_QPT_SMI || qp->qp_type == IB_QPT_GSI ||
				qp->qp_type == IB_QPT_UD || qp->qp_type >= IB_QPT_RESERVED1);
}

/* ---- closing and opening ---- */

static int context_refuse(struct ib_ucontext *context, struct ib_udata *data)
{
	return REFUSAL;
}

static int map_refuse(struct ib_ucontext *context, struct vm_area_struct *area)
{
	return REFUSAL;
}

/* A driver may restart when its link returns, and then needs its queue pairs for management. */
static int management_pass(struct ib_qp *qp, struct ib_qp_init_attr *init, struct ib_qp_attr *attr,
			   int mask, struct ib_udata *data)
{
	typeof(qp->device->ops.create_qp) create;
	typeof(qp->device->ops.modify_qp) modify;
	const struct ib_device_ops *driver;
	struct rdma_gate *gate;
	int err;

	if (!is_management(qp) || !try_module_get(THIS_MODULE))
		return REFUSAL;
	mutex_lock(&devices_lock);
	gate = gate_of(&qp->device->dev);
	driver = gate ? &gate->driver : &qp->device->ops;
	create = driver->create_qp;
	modify = driver->modify_qp;
	mutex_unlock(&devices_lock);
	err = init ? create(qp, init, data) : modify(qp, attr, mask, data);
	module_put(THIS_MODULE);
	return err;
}

static int create_filter(struct ib_qp *qp, struct ib_qp_init_attr *init, struct ib_udata *data)
{
	return management_pass(qp, init, NULL, 0, data);
}

static int modify_filter(struct ib_qp *qp, struct ib_qp_attr *attr, int mask, struct ib_udata *data)
{
	return management_pass(qp, NULL, attr, mask, data);
}

static void gate_set(struct rdma_gate *gate, bool close)
{
	struct ib_device_ops *live = &gate->device->ops, *driver = &gate->driver;

	if (close)
		*driver = *live;
	if (driver->alloc_ucontext)
		WRITE_ONCE(live->alloc_ucontext, close ? context_refuse : driver->alloc_ucontext);
	if (driver->mmap)
		WRITE_ONCE(live->mmap, close ? map_refuse : driver->mmap);
	if (driver->create_qp)
		WRITE_ONCE(live->create_qp, close ? create_filter : driver->create_qp);
	if (driver->modify_qp)
		WRITE_ONCE(live->modify_qp, close ? modify_filter : driver->modify_qp);
	gate->drained = false;
	has_closed = true;
}

void tocsin_rdma_set(bool close)
{
	struct rdma_gate *gate;

	mutex_lock(&devices_lock);
	if (close != closed)
		list_for_each_entry(gate, &gates, list)
			gate_set(gate, close);
	WRITE_ONCE(closed, close);
	mutex_unlock(&devices_lock);
}

/* ---- devices ---- */

/* Before the device has users. The class also has its aliases in other network namespaces. */
static int device_added(struct device *dev COMPAT_CLASS_INTERFACE)
{
	struct ib_device *device = container_of(dev, struct ib_core_device, dev)->owner;
	struct rdma_gate *gate;

	if (dev != &device->dev)
		return 0;
	gate = kzalloc(sizeof(*gate), GFP_KERNEL);
	mutex_lock(&devices_lock);
	memory_lacked |= !gate;
	if (gate) {
		gate->device = device;
		gate->driver = device->ops;
		list_add_tail(&gate->list, &gates);
		if (closed)
			gate_set(gate, true);
	}
	mutex_unlock(&devices_lock);
	return 0;
}

static void device_removed(struct device *dev COMPAT_CLASS_INTERFACE)
{
	struct rdma_gate *gate;

	mutex_lock(&devices_lock);
	gate = gate_of(dev);
	if (gate && closed)
		gate_set(gate, false);
	if (gate)
		list_del(&gate->list);
	mutex_unlock(&devices_lock);
	kfree(gate);
}

static struct class_interface watcher = { .add_dev = device_added, .remove_dev = device_removed };

/* ---- ib_core, which may be loaded later or never, so that none of its symbols is used ---- */

/* Return: with a reference; or NULL. A vendor's ib_core does not match the kernel's headers. */
static struct module *core_get(void)
{
	struct module *self = THIS_MODULE, *core;
	struct kobject *found;

	found = self ? kset_find_obj(self->mkobj.kobj.kset, "ib_core") : NULL;
	if (!found)
		return NULL;
	core = container_of(found, struct module_kobject, kobj)->mod;
	if (core && (READ_ONCE(core->state) != MODULE_STATE_LIVE ||
		     test_bit(TAINT_OOT_MODULE, &core->taints) || !try_module_get(core)))
		core = NULL;
	kobject_put(found);
	return core;
}

/* Only a device leads to the class. All devices are in one set. */
static void class_find(void)
{
	struct device *dev = get_cpu_device(raw_smp_processor_id());
	struct kset *all = dev ? dev->kobj.kset : NULL;

	if (!all)
		return;
	spin_lock(&all->list_lock);
	list_for_each_entry(dev, &all->list, kobj.entry)
		if (dev->class && !strcmp(dev->class->name, "infiniband"))
			watcher.class = dev->class;
	spin_unlock(&all->list_lock);
}

/* Return: each device has a gate from now on. */
static bool attach(void)
{
	bool attached;

	mutex_lock(&attach_lock);
	if (serving && !watcher.class) {
		core_module = core_get();
		if (core_module || IS_BUILTIN(CONFIG_INFINIBAND))
			class_find();
		if (!watcher.class || class_interface_register(&watcher)) {
			watcher.class = NULL;
			module_put(core_module);
		}
	}
	attached = serving && watcher.class;
	mutex_unlock(&attach_lock);
	return attached;
}

/* cmcld asks when it sees a device, so a healthy node without one never searches. */
static int parameter_get(char *text, const struct kernel_param *parameter)
{
	return sysfs_emit(text, "%d\n", attach());
}

static int parameter_set(const char *text, const struct kernel_param *parameter)
{
	return -EPERM;
}

static const struct kernel_param_ops parameter_ops = { .get = parameter_get, .set = parameter_set };
module_param_cb(rdma_gate, &parameter_ops, NULL, 0400);
MODULE_PARM_DESC(rdma_gate, "Reads 1 if the module watches the RDMA devices; cannot be set");

void tocsin_rdma_init(void)
{
	mutex_lock(&attach_lock);
	serving = true;
	mutex_unlock(&attach_lock);
	attach();
}

void tocsin_rdma_exit(void)
{
	mutex_lock(&attach_lock);
	serving = false;
	mutex_unlock(&attach_lock);
	if (!watcher.class)
		return;
	class_interface_unregister(&watcher);
	module_put(core_module);
	/* A task may have been preempted inside a refusal. */
	if (has_closed)
		synchronize_rcu_tasks();
}

/* ---- users ---- */

/* The drivers hfi1 and qib have device files of their own. The flags prove struct resources. */
static bool is_understood(const struct ib_device *device)
{
	const struct resources *all = (const void *)device->res;
	int type;

	for (type = 0; type <= RDMA_RESTRACK_CTX; type++)
		if (!(READ_ONCE(all[type].entries.xa_flags) & XA_FLAGS_TRACK_FREE))
			return false;
	return device->ops.driver_id != RDMA_DRIVER_HFI1 &&
	       device->ops.driver_id != RDMA_DRIVER_QIB;
}

/*
 * A reserved entry stands for a resource that is being destroyed, and does not tell its type.  A
 * user's resource may still send then, but a drained device has none that could.
 */
static bool has_user(const struct rdma_gate *gate, enum rdma_restrack_type type)
{
	struct xarray *entries = &((struct resources *)gate->device->res)[type].entries;
	struct rdma_restrack_entry *entry;
	XA_STATE(state, entries, 0);

	xas_lock(&state);
	xas_for_each(&state, entry, ULONG_MAX) {
		if (xa_is_zero(entry) && gate->drained)
			continue;
		if (xa_is_zero(entry) || type != RDMA_RESTRACK_QP ||
		    !is_management(container_of(entry, struct ib_qp, res)))
			break;
	}
	xas_unlock(&state);
	return entry;
}

void tocsin_rdma_survey(struct tocsin_obstacle *found)
{
	struct rdma_gate *gate;

	if (READ_ONCE(closed))
		attach();
	mutex_lock(&devices_lock);
	if (memory_lacked)
		tocsin_obstacle_note(found, CORE_OBSTACLE_MEMORY, "RDMA");
	list_for_each_entry(gate, &gates, list) {
		struct ib_device *device = gate->device;

		if (!is_understood(device))
			tocsin_obstacle_note(found, CORE_OBSTACLE_RDMA_DRIVER, device->name);
		else if (has_user(gate, RDMA_RESTRACK_CTX) || has_user(gate, RDMA_RESTRACK_QP))
			tocsin_obstacle_note(found, CORE_OBSTACLE_RDMA_USED, device->name);
		else
			gate->drained = closed;
	}
	mutex_unlock(&devices_lock);
}
