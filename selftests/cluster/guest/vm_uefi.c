// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A guest that is one UEFI application. It writes numbered blocks to its boot disk, and regularly
 * stores the last number in a UEFI variable and in an NV index of its TPM.
 *
 * On COM3, which the firmware does not use, it sends the same boot mark and counts as vm.S. Between
 * the counts it sends the reports of vm_values.py, in bytes that have their top bit set.
 *
 * The structures are those of the UEFI specification, with only the members that are used here.
 * Compile it with -mabi=ms.
 */
#include <stddef.h>
#include <stdint.h>

#define HZ		20
#define TICK_100NS	(10000000 / HZ)
#define COM3		0x3e8
#define BOOT_MARK	0xff
#define REPORT_BIT	0x80
#define PM_STATUS	0x600
#define PM_ENABLE	0x602
#define PM_CONTROL	0x604
#define POWER_BUTTON	0x100
#define POWER_OFF	0x2000

/* vm_install.py makes the disk. */
#define SECTOR_BYTES	512
#define COUNT_SECTOR	1
#define INTERVAL_SECTOR 2
#define RING_SECTOR	128

#define BY_PROTOCOL	      2
#define EVT_TIMER	      0x80000000
#define TIMER_PERIODIC	      1
#define VARIABLE_NON_VOLATILE 7 /* with access at boot time and at run time */

/* TPM 2.0 Library, part 3. The owner authorizes each command with the empty password. */
#define BE16(n)		  (uint8_t)((n) >> 8), (uint8_t)(n)
#define BE32(n)		  BE16((n) >> 16), BE16(n)
#define TPM_COMMAND(code) BE16(0x8002), BE32(0), BE32(code), BE32(0x40000001)
#define TPM_PASSWORD	  BE32(9), BE32(0x40000009), BE16(0), 0, BE16(0)
#define TPM_INDEX	  BE32(0x01000001)
#define TPM_SHA256	  BE16(0x000b)
#define TPM_OWNER_ACCESS  BE32(0x02020002)
#define TPM_NV_DEFINE	  0x12a
#define TPM_NV_WRITE	  0x137
#define TPM_NV_READ	  0x14e

struct guid {
	uint32_t a;
	uint16_t b, c;
	uint8_t d[8];
};

struct boot_services {
	uint64_t header[3], unused1[7];
	size_t (*create_event)(uint32_t type, size_t level, void *call, void *data, void **event);
	size_t (*set_timer)(void *event, int type, uint64_t period);
	size_t (*wait_for_event)(size_t count, void **events, size_t *index);
	uint64_t unused2[6];
	size_t (*handle_protocol)(void *handle, const struct guid *protocol, void *found);
	uint64_t unused3[12];
	size_t (*set_watchdog)(size_t seconds, uint64_t code, size_t size, void *data);
	uint64_t unused4[6];
	size_t (*locate_handles)(int how, const struct guid *protocol, void *key, size_t *count,
				 void ***handles);
	size_t (*locate_protocol)(const struct guid *protocol, void *key, void *found);
};

struct runtime_services {
	uint64_t header[3], unused1[6];
	size_t (*get_variable)(const uint16_t *name, const struct guid *vendor, uint32_t *flags,
			       size_t *size, void *data);
	uint64_t unused2;
	size_t (*set_variable)(const uint16_t *name, const struct guid *vendor, uint32_t flags,
			       size_t size, void *data);
};

struct system_table {
	uint64_t header[3], unused[8];
	struct runtime_services *runtime;
	struct boot_services *boot;
};

struct media {
	uint32_t id;
	uint8_t removable, present, partition, read_only, caching;
	uint32_t block_size, alignment;
	uint64_t last_block;
};

struct block_io {
	uint64_t revision;
	struct media *media;
	uint64_t unused;
	size_t (*read)(struct block_io *self, uint32_t id, uint64_t at, size_t size, void *data);
	size_t (*write)(struct block_io *self, uint32_t id, uint64_t at, size_t size, void *data);
	size_t (*flush)(struct block_io *self);
};

struct tcg2 {
	uint64_t unused[3];
	size_t (*submit)(struct tcg2 *self, uint32_t size, void *command, uint32_t room,
			 void *answer);
};

struct timer {
	uint64_t unused;
	size_t (*set_period)(struct timer *self, uint64_t period);
};

static const struct guid block_io_guid = {
	0x964e5b21, 0x6459, 0x11d2, { 0x8e, 0x39, 0x00, 0xa0, 0xc9, 0x69, 0x72, 0x3b }
};
static const struct guid tcg2_guid = {
	0x607f766c, 0x7455, 0x42be, { 0x93, 0x0b, 0xe4, 0xd7, 0x6d, 0xb2, 0x72, 0x0f }
};
static const struct guid timer_guid = {
	0x26baccb3, 0x6f42, 0x11d4, { 0xbc, 0xe7, 0x00, 0x80, 0xc7, 0x3c, 0x88, 0x81 }
};
static const struct guid vendor_guid = { 0x746f6373, 0x696e, 0x4000, { 0x80 } };

static struct runtime_services *runtime;
static struct block_io *disk;
static struct tcg2 *tpm;
static uint32_t blocks, ring_size;

static void serial_send(uint8_t byte)
{
	asm volatile("outb %0, %w1" : : "a"(byte), "d"(COM3));
}

static void port_write(uint16_t port, uint16_t value)
{
	asm volatile("outw %0, %1" : : "a"(value), "d"(port));
}

static uint16_t port_read(uint16_t port)
{
	uint16_t value = 0;

	asm volatile("inw %1, %0" : "=a"(value) : "d"(port));
	return value;
}

/* Without KVM, a migration of QEMU 7.2 misses further writes to a page that is in the TLB. */
static void tlb_flush(void)
{
	asm volatile("mov %%cr3, %%rax; mov %%rax, %%cr3" : : : "rax", "memory");
}

static void disk_find(const struct boot_services *boot)
{
	size_t count = 0;
	void **handles;

	boot->locate_handles(BY_PROTOCOL, &block_io_guid, NULL, &count, &handles);
	for (size_t i = 0; i < count; i++) {
		boot->handle_protocol(handles[i], &block_io_guid, &disk);
		if (!disk->media->partition && !disk->media->removable)
			break;
	}
	ring_size = disk->media->last_block + 1 - RING_SECTOR;
}

/* Reads 64 sectors at a time, because the firmware polls for a millisecond after each request. */
static uint32_t sector_read(uint32_t at)
{
	static uint32_t sectors[64][SECTOR_BYTES / 4], end;
	uint32_t first = at - at % 64;

	if (end != first + 64 && disk->read(disk, disk->media->id, first, sizeof(sectors), sectors))
		return 0;
	end = first + 64;
	return sectors[at % 64][0];
}

static int sector_write(uint32_t at, uint32_t number)
{
	static uint32_t sector[SECTOR_BYTES / 4];

	sector[0] = number;
	return disk->write(disk, disk->media->id, at, sizeof(sector), sector) || disk->flush(disk);
}

static void block_add(void)
{
	uint32_t next = blocks + 1;

	if (!sector_write(RING_SECTOR + next % ring_size, next) &&
	    !sector_write(COUNT_SECTOR, next))
		blocks = next;
}

/* A block that was not counted yet may have replaced the oldest block of the ring. */
static int blocks_are_complete(void)
{
	for (uint32_t number = blocks; number && blocks - number < ring_size - 1; number--)
		if (sector_read(RING_SECTOR + number % ring_size) != number)
			return 0;
	return 1;
}

/* Returns the data of a successful TPM_NV_READ; the answer to a failed command ends before them. */
static uint32_t tpm_submit(uint8_t *command, uint8_t size)
{
	uint32_t answer[8] = { 0 };

	command[5] = size;
	if (!tpm || tpm->submit(tpm, size, command, sizeof(answer), answer))
		return 0;
	return __builtin_bswap32(answer[4]);
}

/* This fails without harm if the index exists. */
static void tpm_define(void)
{
	uint8_t command[] = { TPM_COMMAND(TPM_NV_DEFINE), TPM_PASSWORD, BE16(0), BE16(14),
			      TPM_INDEX, TPM_SHA256, TPM_OWNER_ACCESS, BE16(0), BE16(4) };

	tpm_submit(command, sizeof(command));
}

static uint32_t tpm_read(void)
{
	uint8_t command[] = { TPM_COMMAND(TPM_NV_READ), TPM_INDEX, TPM_PASSWORD, BE16(4), BE16(0) };

	return tpm_submit(command, sizeof(command));
}

static uint32_t variable_read(void)
{
	uint32_t value = 0;
	size_t size = sizeof(value);

	runtime->get_variable(u"Count", &vendor_guid, NULL, &size, &value);
	return value;
}

static void report(char kind)
{
	const uint32_t values[] = { blocks, variable_read(), tpm_read() };

	serial_send(REPORT_BIT | kind);
	for (int i = 0; i < 3; i++)
		for (int shift = 16; shift >= 0; shift -= 4)
			serial_send(REPORT_BIT | "0123456789abcdef"[values[i] >> shift & 15]);
}

static void values_store(void)
{
	uint8_t command[] = { TPM_COMMAND(TPM_NV_WRITE), TPM_INDEX, TPM_PASSWORD, BE16(4),
			      BE32(blocks), BE16(0) };

	runtime->set_variable(u"Count", &vendor_guid, VARIABLE_NON_VOLATILE, sizeof(blocks),
			      &blocks);
	tpm_submit(command, sizeof(command));
	report('S');
}

/* The firmware waits for an event in hlt. A slower timer interrupt saves the host's CPU time. */
static void *ticks_start(const struct boot_services *boot)
{
	struct timer *timer;
	void *event;

	boot->set_watchdog(0, 0, 0, NULL);
	if (!boot->locate_protocol(&timer_guid, NULL, &timer))
		timer->set_period(timer, TICK_100NS);
	boot->create_event(EVT_TIMER, 0, NULL, NULL, &event);
	boot->set_timer(event, TIMER_PERIODIC, TICK_100NS);
	return event;
}

void efi_main(void *image __attribute__((unused)), const struct system_table *system)
{
	void *event = ticks_start(system->boot);
	uint32_t interval;
	size_t index;

	port_write(PM_ENABLE, POWER_BUTTON);
	runtime = system->runtime;
	system->boot->locate_protocol(&tcg2_guid, NULL, &tpm);
	tpm_define();
	disk_find(system->boot);
	blocks = sector_read(COUNT_SECTOR);
	interval = sector_read(INTERVAL_SECTOR) * HZ;
	serial_send(BOOT_MARK);
	report(blocks_are_complete() ? 'B' : 'M');
	for (uint32_t tick = 0; !(port_read(PM_STATUS) & POWER_BUTTON); tick++) {
		if (tick % COUNTS_PER_BLOCK == 0)
			block_add();
		if (tick % HZ == HZ / 2)
			report('R');
		if (!tick || (interval && tick % interval == 0))
			values_store();
		serial_send(tick % REPORT_BIT);
		tlb_flush();
		system->boot->wait_for_event(1, &event, &index);
	}
	block_add();
	values_store();
	report('H');
	port_write(PM_CONTROL, POWER_OFF);
	for (;;)
		asm volatile("hlt");
}
