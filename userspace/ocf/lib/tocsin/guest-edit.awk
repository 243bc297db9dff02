# SPDX-License-Identifier: GPL-2.0-or-later
# Follows guest-xml.awk, and prints a definition from libvirt with changed disks. The variable
# "change" is one of:
#   optional  libvirt may leave out the medium of each CD and floppy drive
#   empty     the drives named in "targets" have no medium
#   switch    the disk named in "targets" is the image $IMAGE, with the given "type" and "format"
function without(tag, names) {
	gsub(" (" names ")='[^']*'", "", tag)
	return tag
}

function with(tag, name, value) {
	gsub(/&/, "\\&amp;", value)
	gsub(/</, "\\&lt;", value)
	gsub(/'/, "\\&apos;", value)
	tag = without(tag, name)
	match(tag, /^<[a-z]+/)
	return substr(tag, 1, RLENGTH) " " name "='" value "'" substr(tag, RLENGTH + 1)
}

# libvirt finds the backing files of the new image by itself.
function switched(tag, part) {
	if (part ~ /^\/backingStore/)
		return ""
	if (opens && part == "")
		return with(tag, "type", type)
	if (opens && part == "/driver")
		return with(tag, "type", format)
	if (opens && part == "/source")
		return with(without(tag, "file|dev|pool|volume|mode"),
			    type == "block" ? "dev" : "file", ENVIRON["IMAGE"])
	return tag
}

function changed(tag, part) {
	if (change == "switch")
		return switched(tag, part)
	if (change == "optional")
		return opens && part == "/source" && / (file|dev|volume)=/ ? \
			with(tag, "startupPolicy", "optional") : tag
	if (opens && part == "")
		return with(tag, "type", "file")
	return part ~ /^\/(source|backingStore)/ ? "" : tag
}

at !~ /^\/domain\/devices\/disk(\/|$)/ { printf "%s%s", (FNR > 1 ? "<" : ""), $0; next }

{
	part = substr(at, length("/domain/devices/disk") + 1)
	if (opens && part == "") {
		before = after = ""
		chosen = change == "optional" && attribute("device") ~ /cdrom|floppy/
	}
	if (opens && part == "/target" && index(" " targets " ", " " attribute("dev") " "))
		chosen = 1
	before = before "<" $0
	after = after changed("<" $0, part)
	if (closes && part == "")
		printf "%s", (chosen ? after : before)
}
