# SPDX-License-Identifier: GPL-2.0-or-later
# Follows guest-xml.awk. The function inventory in guest-devices.sh describes the output.
function or_else(text, fallback) { return text == "" ? fallback : text }

function image_begin(role) {
	roles[++images] = role
	types[images] = or_else(attribute("type"), "file")
	formats[images] = "raw"
	sources[images] = ""
}

function source_of(type) {
	if (type == "volume" && attribute("pool") != "")
		return attribute("pool") "/" attribute("volume")
	return type == "network" ? attribute("protocol") : attribute(type == "block" ? "dev" : type)
}

!opens && !closes { next }

at ~ /^\/domain\/devices\/disk(\/|$)/ {
	part = substr(at, length("/domain/devices/disk") + 1)
	if (opens && part == "") {
		images = 0
		cache = ""
		target = "-"
		image_begin(attribute("device") ~ /cdrom|floppy/ ? "medium" : "rw")
	}
	if (closes && part == "")
		for (i = 1; i <= images; i++)
			if (sources[i] != "" && (i == 1 || roles[1] != "medium"))
				print (types[i] == "network" ? "remote" : types[i]), roles[i],
					or_else(cache, "default"), target, formats[i], sources[i]
	if (!opens)
		next
	if (part == "/driver") {
		cache = attribute("cache")
		formats[1] = or_else(attribute("type"), "raw")
	} else if (part == "/target") {
		target = or_else(attribute("dev"), "-")
	} else if (part ~ /^\/(readonly|transient)$/ && roles[1] == "rw") {
		roles[1] = "ro"
	} else if (part == "/source") {
		sources[1] = source_of(types[1])
	} else if (part ~ /^(\/backingStore)+$/) {
		image_begin("base")
	} else if (part == "/mirror") {
		image_begin(attribute("ready") == "" ? "copying" : "ready")
	} else if (part ~ /^(\/mirror|(\/backingStore)+)\/format$/) {
		formats[images] = or_else(attribute("type"), "raw")
	} else if (part ~ /^(\/mirror|(\/backingStore)+)\/source$/) {
		sources[images] = source_of(types[images])
	}
}

opens && at == "/domain/devices/interface" { kind = attribute("type"); name = link = tap = "" }
opens && at == "/domain/devices/interface/target" { tap = attribute("dev") }
opens && at == "/domain/devices/interface/source" && kind ~ /^(bridge|network)$/ {
	name = attribute(kind)
}
opens && at ~ /^\/domain\/devices\/interface(\/actual)?\/source$/ {
	if (kind ~ /bridge|network|direct/)
		link = or_else(attribute("bridge"), or_else(attribute("dev"), link))
}
closes && at == "/domain/devices/interface" {
	if (name != "")
		print kind, "- - - -", name
	if (link != "")
		print "link - -", or_else(tap, "-"), "-", link
}

opens && at == "/domain/devices/hostdev" { print "hostdev - - - - -" }

opens && at == "/blockjobs/blockjob" { job = attribute("type"); target = file = "-" }
opens && at == "/blockjobs/blockjob/disk" { target = or_else(attribute("dst"), "-") }
opens && at ~ /^\/blockjobs\/blockjob\/(src|store)\/source$/ {
	file = or_else(attribute("file"), "-")
}
closes && at == "/blockjobs/blockjob" { print "job", job, "-", target, "-", file }
