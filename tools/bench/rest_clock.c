// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A module that makes the benchmark's virtual CPU eight times as fast, by slowing the clock and
 * the timer.  QEMU's -icount runs at most one instruction a nanosecond, too few for 64 nodes.
 */
#include <asm/apic.h>
#include <linux/clocksource.h>
#include <linux/module.h>

/* Linux divides the APIC timer's input by 16. */
#define FACTOR	(128 / 16)

static u64 counter_read(struct clocksource *source)
{
	return rdtsc_ordered();
}

static struct clocksource slow = {
	.name = "slow-tsc",
	.rating = 499,
	.read = counter_read,
	.mask = CLOCKSOURCE_MASK(64),
	.flags = CLOCK_SOURCE_IS_CONTINUOUS,
	.vdso_clock_mode = VDSO_CLOCKMODE_TSC,
};

static int __init slow_init(void)
{
	if (apic_read(APIC_TDCR) != APIC_TDR_DIV_16)
		return -ENODEV;
	apic_write(APIC_TDCR, APIC_TDR_DIV_128);
	return clocksource_register_khz(&slow, tsc_khz * FACTOR);
}

/* Linux resets the divider if ever no timer is pending. Early interrupts would spoil the run. */
static int verify(const char *value, const struct kernel_param *parameter)
{
	return apic_read(APIC_TDCR) == APIC_TDR_DIV_128 ? 0 : -EIO;
}

module_param_call(verify, verify, NULL, NULL, 0200);
module_init(slow_init);
MODULE_DESCRIPTION("Slow clock for Tocsin's benchmark");
MODULE_LICENSE("GPL");
