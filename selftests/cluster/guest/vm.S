/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A guest of one sector: 0xff on COM1 at its boot, then a count of 7 bits at HZ. If it has a
 * second disk, it writes numbered sectors there, and goes on after a boot; see "blocks".
 */
#define PM_STATUS	0x600
#define PM_ENABLE	0x602
#define PM_CONTROL	0x604
#define POWER_BUTTON	0x100
#define POWER_OFF	0x2000
#define BLOCK		0x8000
#define PACKET		0x9000
#define READ		0x4200
#define WRITE		0x4300
#define RING		16384

	.code16
	xor %ax, %ax
	mov %ax, %ds
	mov %ax, %es
	mov $0x34, %al
	out %al, $0x43
	mov $(1193182 / HZ), %ax
	out %al, $0x40
	mov %ah, %al
	out %al, $0x40
	mov $PM_ENABLE, %dx
	mov $POWER_BUTTON, %ax
	out %ax, %dx
	mov $READ, %ax
	mov $1, %cx
	call transfer
	mov $0xff, %bl
1:	mov $0x3f8, %dx
	mov %bl, %al
	out %al, %dx
	sti
	hlt
	test $(COUNTS_PER_BLOCK - 1), %bl
	jnz 2f
	incl BLOCK
	mov $WRITE, %ax
	mov BLOCK, %cx
	and $(RING - 1), %cx
	add $2, %cx
	call transfer
	mov $1, %cx
	call transfer
2:	inc %bl
	and $0x7f, %bl
	mov $PM_STATUS, %dx
	in %dx, %ax
	test $POWER_BUTTON, %ax
	jz 1b
	mov $PM_CONTROL, %dx
	mov $POWER_OFF, %ax
	out %ax, %dx
	jmp .

/* %ax: READ or WRITE; %cx: the sector. A write that fails is not repeated. */
transfer:
	pusha
	mov $PACKET, %si
	movl $0x10010, (%si)
	movl $BLOCK, 4(%si)
	movzx %cx, %ecx
	mov %ecx, 8(%si)
	movl $0, 12(%si)
	mov $0x81, %dx
	int $0x13
	popa
	ret
	.org 510
	.word 0xaa55
