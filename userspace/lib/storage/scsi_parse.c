// SPDX-License-Identifier: GPL-2.0-or-later
#include "scsi_parse.h"

static u64 number(const u8 *data, unsigned int size)
{
	u64 value = 0;

	for (unsigned int i = 0; i < size; i++)
		value = value << 8 | data[i];
	return value;
}

void scsi_parse_sense(const u8 *data, size_t size, struct scsi_sense *sense)
{
	*sense = (struct scsi_sense){ .key = 0xff };
	if (!size)
		return;
	sense->deferred = data[0] & 1;
	switch (data[0] & 0x7f) {
	case 0x70:
	case 0x71:
		if (size > 2)
			sense->key = data[2] & 0xf;
		if (size > 13) {
			sense->asc = data[12];
			sense->ascq = data[13];
		}
		break;
	case 0x72:
	case 0x73:
		if (size > 3) {
			sense->key = data[1] & 0xf;
			sense->asc = data[2];
			sense->ascq = data[3];
		}
	}
}

/* Printable ASCII without the spaces around it; anything else becomes '_'. */
static void text(const u8 *data, size_t length, char *out, size_t size)
{
	size_t used = 0;

	while (length && (data[length - 1] == ' ' || !data[length - 1]))
		length--;
	while (length && (*data == ' ' || !*data)) {
		data++;
		length--;
	}
	for (; length && used < size - 1; length--, data++)
		out[used++] = *data > ' ' && *data < 0x7f ? (char)*data : '_';
	out[used] = '\0';
}

/* Length of a VPD page's body, or -EPROTO. */
static ssize_t page(const u8 *data, size_t size, u8 code)
{
	size_t length;

	if (size < 4 || data[1] != code)
		return -EPROTO;
	length = number(data + 2, 2);
	return length > size - 4 ? -EPROTO : (ssize_t)length;
}

int scsi_parse_serial(const u8 *data, size_t size, char out[SCSI_ID_MAX])
{
	ssize_t length = page(data, size, 0x80);

	out[0] = '\0';
	if (length < 0)
		return -EPROTO;
	text(data + 4, (size_t)length, out, SCSI_ID_MAX);
	return 0;
}

int scsi_parse_keys(const u8 *data, size_t size, struct scsi_keys *keys)
{
	size_t length, held;

	if (size < 8)
		return -EPROTO;
	keys->generation = (u32)number(data, 4);
	length = number(data + 4, 4);
	if (length % 8)
		return -EPROTO;
	keys->count = (unsigned int)(length / 8);
	/* What did not fit is counted only. */
	held = (size - 8) / 8;
	for (size_t i = 0; i < keys->count && i < held && i < SCSI_KEYS_MAX; i++)
		keys->key[i] = number(data + 8 + 8 * i, 8);
	return keys->count > held && held < SCSI_KEYS_MAX ? -EPROTO : 0;
}

int scsi_parse_reservation(const u8 *data, size_t size, struct scsi_reservation *out)
{
	size_t length;

	if (size < 8)
		return -EPROTO;
	*out = (struct scsi_reservation){ .generation = (u32)number(data, 4) };
	length = number(data + 4, 4);
	if (!length)
		return 0;
	if (length < 16 || size < 24)
		return -EPROTO;
	out->key = number(data + 8, 8);
	out->type = data[21] & 0xf;
	return out->type ? 0 : -EPROTO;
}

int scsi_parse_abilities(const u8 *data, size_t size, struct scsi_pr_abilities *out)
{
	if (size < 8 || number(data, 2) < 6)
		return -EPROTO;
	out->known = true;
	out->power_loss = data[2] & 0x01;
	/* Without a valid mask it says nothing against it. */
	out->write_registrants = !(data[3] & 0x80) || (data[4] & 0x20);
	return 0;
}
