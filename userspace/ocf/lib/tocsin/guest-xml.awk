# SPDX-License-Identifier: GPL-2.0-or-later
# Splits libvirt's XML into tags, for the program that follows this one. Each record is a tag and
# the text after it. "at" is the path of the tag's element, such as /domain/devices/disk, also
# within libvirt's status file. "opens" and "closes" are both true for an empty element.
BEGIN { RS = "<" }

function attribute(name,  text) {
	if (!match($0, "[ \t\n]" name "=('[^']*'|\"[^\"]*\")"))
		return ""
	text = substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
	gsub(/&apos;/, "'", text)
	gsub(/&quot;/, "\"", text)
	gsub(/&lt;/, "<", text)
	gsub(/&gt;/, ">", text)
	gsub(/&amp;/, "\\&", text)
	return text
}

FNR == 1 { at = ""; closes = 0 }
closes { sub(/\/[^\/]*$/, "", at) }
{ opens = closes = 0 }
/^!--/ { in_comment = 1 }
FNR > 1 && !in_comment && !/^([?!]|\/?domstatus)/ {
	opens = match($0, /^[^ \t\n\/>]+/)
	if (opens)
		at = at "/" substr($0, 1, RLENGTH)
	closes = !opens || /\/>[^>]*$/
}
/-->/ { in_comment = 0 }
