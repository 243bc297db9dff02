# SPDX-License-Identifier: GPL-2.0-or-later
# Prints its input with a few pieces deleted, repeated or replaced, as the variable "seed" decides.
function below(limit) { return int(rand() * limit) }

{ text = text $0 "\n" }

END {
	srand(seed)
	count = split("<,>,/>,</,',\",&,&amp;,<!--,-->,\\,%s,*,[, ,=", tokens, ",")
	for (left = 1 + below(4); left; left--) {
		at = below(length(text))
		piece = substr(text, 1 + below(length(text)), below(60))
		if (below(2))
			piece = tokens[1 + below(count)]
		text = substr(text, 1, at) piece substr(text, at + 1 + below(2) * below(20))
	}
	printf "%s", text
}
