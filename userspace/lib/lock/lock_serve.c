// SPDX-License-Identifier: GPL-2.0-or-later
/* The child that reads and writes a lock LUN, one request at a time. */
#include "lock_private.h"

#include <endian.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <base/base_record.h>

#define PAUSE_UNIT_NS_MIN	(200 * BASE_NS_PER_US)
/* At the end of the header's block, which its checksum does not cover. */
#define STAMP_AT		(LUN_BLOCK - sizeof(u64))
#define GENERATION_AT		(STAMP_AT - sizeof(u64))
#define PROOF_BYTES_MAX		256

/* @fd: kept from one step or probe to the next; @owns: it has the lock of this node's slots */
static struct {
	u8 disk[LUN_BYTES] __attribute__((aligned(LUN_BLOCK)));
	u8 block[LUN_BLOCK] __attribute__((aligned(LUN_BLOCK)));
	struct lun lun;
	struct base_record file;
	int fd;
	bool owns;
	u64 write_ns;
} own = { .fd = -1 };

static int io_result(ssize_t done, size_t size)
{
	return done < 0 ? -errno : (size_t)done == size ? 0 : -EIO;
}

static int disk_read(int fd)
{
	return io_result(pread(fd, own.disk, LUN_BYTES, 0), LUN_BYTES);
}

static int block_write(int fd, u32 offset)
{
	u64 begin_ns = base_clock_ns();
	int err = io_result(pwrite(fd, own.block, LUN_BLOCK, offset), LUN_BLOCK);

	own.write_ns = base_clock_ns() - begin_ns;
	return err;
}

/* Records without a header are of no use. */
static bool is_empty(void)
{
	for (const u8 *block = own.disk; block < own.disk + LUN_BYTES; block += LUN_BLOCK)
		if (block[0] ? block == own.disk || lun_slot_is_torn(block) :
			       memcmp(block, block + 1, LUN_BLOCK - 1))
			return false;
	return true;
}

static int explain(struct lock_reply *reply, int err)
{
	if (err == -ENOMEDIUM && is_empty())
		return lock_fail(reply, err, "it is empty");
	if (err == -ENOMEDIUM)
		return lock_fail(reply, -EXDEV, "it has other data");
	if (err == -EXDEV)
		return lock_fail(reply, err, "it is the lock LUN of another cluster");
	if (err == -EBADMSG)
		return lock_fail(reply, err, "its content is damaged");
	if (err == -ENOKEY)
		return lock_fail(reply, err, "this node has not seen the other members' writes on "
				 "it yet, so it might be a copy");
	if (err == -EIDRM)
		return lock_fail(reply, err, "another node writes to it with this node's id");
	if (err == -EBADE)
		return lock_fail(reply, err, "another host has reserved it");
	return err ? lock_fail(reply, -EIO, "%s", strerror(-err)) : 0;
}

/* A process that was killed keeps the lock until its write has ended. */
static int slots_lock(u16 node)
{
	struct flock range = {
		.l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = lun_slot_offset(node, 0),
		.l_len = LUN_SLOTS * LUN_BLOCK,
	};

	own.owns = own.owns || !fcntl(own.fd, F_OFD_SETLKW, &range);
	return own.owns ? 0 : -errno;
}

static void pause_take(void)
{
	u64 unit_ns = own.write_ns > PAUSE_UNIT_NS_MIN ? own.write_ns : PAUSE_UNIT_NS_MIN;
	u64 most_ns = own.lun.pause * unit_ns;

	if (most_ns > BASE_NS_PER_S)
		most_ns = BASE_NS_PER_S;
	usleep((useconds_t)(base_random_u64() % most_ns / BASE_NS_PER_US));
}

static void proof_load(const struct lock_place *place)
{
	struct lun_claim *kept = &own.lun.proof.kept;
	char *bytes = NULL;
	ssize_t size = base_record_open(&own.file, LOCK_PROOF_FILE, PROOF_BYTES_MAX, &bytes);

	if (size == -ENOENT)
		return;
	/* A damaged file stands for another LUN. */
	if (size < 0 || lun_claim_decode(kept, (const u8 *)bytes, (size_t)size))
		*kept = (struct lun_claim){ .identity = ~0ULL };
	else if (kept->cluster != place->cluster)
		*kept = (struct lun_claim){ 0 };
	free(bytes);
}

static void proof_save(void)
{
	struct lun_proof *proof = &own.lun.proof;
	u8 bytes[LUN_CLAIM_BYTES];

	lun_claim_encode(&proof->kept, bytes);
	proof->dirty = base_record_write(&own.file, bytes, sizeof(bytes));
}

static int steps_run(const struct member_message *message)
{
	enum lun_step step = lun_begin(&own.lun, message);

	while (step != LUN_ANSWERED && step != LUN_FAILED) {
		if (step == LUN_WRITE) {
			memcpy(own.block, own.lun.block, LUN_BLOCK);
			step = lun_written(&own.lun, block_write(own.fd, own.lun.offset));
			continue;
		}
		if (step == LUN_PAUSE)
			pause_take();
		step = lun_read(&own.lun, own.disk, disk_read(own.fd));
		/* A vote does not wait for the local disk. */
		if (own.lun.proof.dirty && (!message || !own.lun.proof.votes))
			proof_save();
	}
	return step == LUN_FAILED ? own.lun.error : 0;
}

static void device_close(void)
{
	close(own.fd);
	own.fd = -1;
	own.owns = false;
}

/* A LUN may return as another device, and a name may be given to another LUN. */
static bool is_renamed(const char *path)
{
	struct stat named, opened;

	return !stat(path, &named) && !fstat(own.fd, &opened) && named.st_rdev != opened.st_rdev;
}

static void step(const struct lock_request *request, struct lock_reply *reply)
{
	const struct member_message *message = request->op == LOCK_PROBE ? NULL : &request->message;
	const struct lock_place *place = &request->place;
	bool writes = !message || message->type != MEMBER_MESSAGE_ARBITER_QUERY;
	u64 begin_ns;
	int err;

	if (own.fd >= 0 && request->op != LOCK_STEP && is_renamed(place->path))
		device_close();
	if (own.fd < 0) {
		own.fd = lock_device_open(place->path, O_RDWR, reply);
		if (own.fd < 0)
			return;
		own.lun.proof.device = lock_device_id(own.fd);
	}
	own.lun.proof.peers = request->peers;
	err = writes ? slots_lock(place->node) : 0;
	begin_ns = base_clock_ns();
	err = explain(reply, err ?: steps_run(message));
	reply->claim = lun_claim(&own.lun);
	reply->missed = own.lun.proof.missed;
	if (err && err != -ENOKEY)
		device_close();
	if (err)
		return;
	reply->took_ns = base_clock_ns() - begin_ns;
	reply->identity = own.lun.identity;
	reply->answer = own.lun.answer;
	memcpy(reply->sequence, own.lun.survey.sequence, sizeof(reply->sequence));
}

static int examine(int fd, u64 cluster, struct lock_reply *reply)
{
	u64 begin_ns = base_clock_ns();
	int err = disk_read(fd);

	reply->took_ns = base_clock_ns() - begin_ns;
	err = err ?: lun_survey(&own.lun.survey, own.disk, cluster, own.lun.node);
	reply->identity = own.lun.survey.header.identity;
	if (err)
		return err;
	memcpy(&reply->stamp, own.disk + STAMP_AT, sizeof(reply->stamp));
	reply->stamp = be64toh(reply->stamp);
	memcpy(&reply->answer.generation, own.disk + GENERATION_AT, sizeof(u64));
	reply->answer.generation = be64toh(reply->answer.generation);
	own.lun.proof.device = lock_device_id(fd);
	lun_proof_check(&own.lun.proof, &own.lun.survey, false);
	reply->claim.proven = own.lun.proof.votes;
	return 0;
}

/* It writes as little as the device allows, so that it does not undo a reset on another node. */
static int stamp(int fd, u64 cluster, u64 generation, struct lock_reply *reply)
{
	int size, err = examine(fd, cluster, reply);
	u64 bytes;

	if (err || ioctl(fd, BLKSSZGET, &size))
		return err ?: -errno;
	reply->stamp = base_random_u64();
	bytes = htobe64(reply->stamp);
	memcpy(own.disk + STAMP_AT, &bytes, sizeof(bytes));
	bytes = htobe64(generation);
	if (generation > reply->answer.generation)
		memcpy(own.disk + GENERATION_AT, &bytes, sizeof(bytes));
	return io_result(pwrite(fd, own.disk + LUN_BLOCK - size, size, LUN_BLOCK - size), size);
}

/*
 * The header is damaged meanwhile, so that the former identity never stands over slots that have
 * lost votes.  Its records stay, for a node that has just read the former header.
 */
static int format(int fd, u64 cluster, struct lock_reply *reply)
{
	const struct lun_header header = { cluster, base_random_u64() | 1 };
	int err = disk_read(fd);

	lun_header_encode(&(struct lun_header){ cluster, 0 }, own.block);
	err = err ?: block_write(fd, 0);
	memset(own.block, 0, LUN_BLOCK);
	for (u32 offset = LUN_BLOCK; !err && offset < LUN_BYTES; offset += LUN_BLOCK)
		if (lun_slot_is_torn(own.disk + offset))
			err = block_write(fd, offset);
	lun_header_encode(&header, own.block);
	reply->identity = header.identity;
	return err ?: block_write(fd, 0);
}

static int erase(int fd)
{
	memset(own.block, 0, LUN_BLOCK);
	return block_write(fd, 0);
}

static void administer(const struct lock_request *request, struct lock_reply *reply)
{
	const struct lock_place *place = &request->place;
	int fd = lock_device_open(place->path, request->op == LOCK_EXAMINE ? O_RDONLY : O_RDWR,
				  reply);

	if (fd < 0)
		return;
	if (!lock_device_check(fd, place->path, reply))
		explain(reply, request->op == LOCK_EXAMINE ? examine(fd, place->cluster, reply) :
			request->op == LOCK_STAMP ?
			stamp(fd, place->cluster, request->message.generation, reply) :
			request->op == LOCK_FORMAT ? format(fd, place->cluster, reply) : erase(fd));
	close(fd);
}

int lock_serve(int fd)
{
	static struct lock_request request;
	static struct lock_reply reply;

	while (recv(fd, &request, sizeof(request), 0) == sizeof(request)) {
		memset(&reply, 0, sizeof(reply));
		if (!own.lun.node) {
			lun_init(&own.lun, request.place.cluster, request.place.node);
			proof_load(&request.place);
		}
		if (request.op <= LOCK_PROBE)
			step(&request, &reply);
		else
			administer(&request, &reply);
		if (send(fd, &reply, sizeof(reply), MSG_NOSIGNAL) < 0)
			break;
	}
	return 0;
}
