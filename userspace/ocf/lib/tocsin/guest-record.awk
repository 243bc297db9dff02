# SPDX-License-Identifier: GPL-2.0-or-later
# Computes the record of a guest's images, which guest-record.sh describes. The input has the
# present record, a line "--", the former inventory, a line "--", and the present inventory. Prints
# the new record in the order in which it must be written. With "only_id", prints each line's ID.
BEGIN { for (i = 1; i < 256; i++) code[sprintf("%c", i)] = i }

function id_of(text,  i, sum) {
	for (i = 1; i <= length(text); i++)
		sum = (sum * 65599 + code[substr(text, i, 1)]) % 16777213
	return sprintf("%06x", sum)
}

function after(fields, text) {
	while (fields--)
		sub(/^[^ ]* /, "", text)
	return text
}

# A path that is too long for an attribute loses its middle.
function entry(head, path,  half) {
	half = int((room - length(head) - 2) / 2)
	if (length(path) > 2 * half)
		path = substr(path, 1, half) "*" substr(path, length(path) - half + 1)
	return head " " path
}

function emit(line,  key) {
	key = substr(line, 1, index(line, " ") - 1)
	changed = changed || old[key] != line
	emitted[key] = 1
	print line
}

function switch_emit(drive,  key, word, formers) {
	key = "uses-" drive
	split(old[key], word, " ")
	formers = substr(id_of(before[drive]) "," word[3], 1, 20)
	if (before[drive] != "" && before[drive] != active[drive])
		emit(entry(key " " format[drive] " " formers, active[drive]))
	else if (!expire && old[key] == entry(key " " format[drive] " " word[3], active[drive]))
		emit(old[key])
}

function job_emit(drive,  key, word, line) {
	key = "job-" drive
	split(old[key], word, " ")
	line = entry(key " " job_format[drive] " " job[drive], job_path[drive])
	if (job[drive] == "copying" && word[3] ~ /^copying:/ &&
	    old[key] == entry(key " " word[2] " " word[3], job_path[drive]))
		line = old[key]
	else if (job[drive] == "copying" && drive == witness_drive)
		line = entry(key " " job_format[drive] " copying:" witness, job_path[drive])
	emit(line)
}

only_id { print id_of($0); next }
$0 == "--" { section++; next }
!NF { next }
!section { old[$1] = $0 }
section == 1 && $2 == "rw" { before[$4] = after(5, $0) }
section < 2 { next }
$2 == "rw" { drives[++count] = $4; active[$4] = after(5, $0); format[$4] = $5 }
$2 ~ /^(copying|ready|commit|backup)$/ {
	job[$4] = $2
	job_format[$4] = $5
	job_path[$4] = after(5, $0)
}
$2 == "create" && $6 != "-" { created = after(5, $0) }

END {
	if (!count)
		exit
	for (i = 1; i <= count; i++)
		switch_emit(drives[i])
	for (i = 1; i <= count; i++) {
		if (job[drives[i]] != "")
			job_emit(drives[i])
		if (length(ids) + 40 < room)
			ids = ids id_of(active[drives[i]]) ","
	}
	if (created != "")
		print entry("new - -", created)
	else if (!expire && old["new"] != "")
		print old["new"]
	for (key in old)
		changed = changed || (key ~ /^job-/ && !emitted[key])
	split(old["run"], word, " ")
	print "run open", (changed || word[2] != "open" || word[4] != ids ? time : word[3]), ids
}
