// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_form.h"

static const struct conf_form binary = {
	"NUL bytes, as UTF-16 has", "save it as plain text in UTF-8"
};
static const struct conf_form installed = {
	"a binary configuration", "cmgetconf writes the installed one as text"
};
static const struct conf_form script = {
	"a script", "name it in a package file, as run_script and halt_script"
};

static bool begins(const char *text, size_t length, const char *with)
{
	return length >= strlen(with) && !memcmp(text, with, strlen(with));
}

static bool is_script(const char *text, size_t length)
{
	const char *end = memchr(text, '\n', length);
	size_t line = end ? (size_t)(end - text) : length;

	if (!begins(text, length, "#!"))
		return false;
	for (size_t i = 2; i + 2 <= line; i++)
		if (text[i] == 's' && text[i + 1] == 'h')
			return true;
	return false;
}

const struct conf_form *conf_form_foreign(const char *text, size_t length)
{
	if (begins(text, length, "TOCSINCF"))
		return &installed;
	if (memchr(text, '\0', length))
		return &binary;
	return is_script(text, length) ? &script : NULL;
}

size_t conf_form_letter(const char *text, size_t length)
{
	u8 first = (u8)text[0];
	size_t size = first >= 0xf0 && first < 0xf5 ? 4 : first >= 0xe0 && first < 0xf0 ? 3 :
		      first >= 0xc2 && first < 0xe0 ? 2 : 1;

	if (size > length)
		return 1;
	for (size_t i = 1; i < size; i++)
		if (((u8)text[i] & 0xc0) != 0x80)
			return 1;
	return size;
}

size_t conf_form_letters(const char *text, size_t length)
{
	size_t count = 0;

	for (size_t i = 0; i < length; i += conf_form_letter(text + i, length - i))
		count++;
	return count;
}

static const struct {
	const char *letter;
	enum conf_pasted pasted;
} pasted_letters[] = {
	{ "\xe2\x80\x9c", CONF_PASTED_QUOTE },	/* left and right double quotes */
	{ "\xe2\x80\x9d", CONF_PASTED_QUOTE },
	{ "\xe2\x80\x9e", CONF_PASTED_QUOTE },
	{ "\xe2\x80\x98", CONF_PASTED_QUOTE },	/* single ones */
	{ "\xe2\x80\x99", CONF_PASTED_QUOTE },
	{ "\xe2\x80\x9a", CONF_PASTED_QUOTE },
	{ "\xe2\x80\xb3", CONF_PASTED_QUOTE },	/* double prime */
	{ "\xc2\xab", CONF_PASTED_QUOTE },	/* guillemets */
	{ "\xc2\xbb", CONF_PASTED_QUOTE },
	{ "\xc2\xb4", CONF_PASTED_QUOTE },	/* acute accent */
	{ "\xe2\x80\x90", CONF_PASTED_DASH },	/* hyphen, dashes, minus */
	{ "\xe2\x80\x91", CONF_PASTED_DASH },
	{ "\xe2\x80\x92", CONF_PASTED_DASH },
	{ "\xe2\x80\x93", CONF_PASTED_DASH },
	{ "\xe2\x80\x94", CONF_PASTED_DASH },
	{ "\xe2\x88\x92", CONF_PASTED_DASH },
	{ "\xc2\xa0", CONF_PASTED_SPACE },	/* spaces that do not break */
	{ "\xe2\x80\xaf", CONF_PASTED_SPACE },
	{ "\xe2\x80\x8b", CONF_PASTED_SPACE },
};

/* @letter: not of ASCII */
static enum conf_pasted classify(const char *letter, size_t length)
{
	for (size_t i = 0; i < sizeof(pasted_letters) / sizeof(pasted_letters[0]); i++)
		if (strlen(pasted_letters[i].letter) == length &&
		    !memcmp(pasted_letters[i].letter, letter, length))
			return pasted_letters[i].pasted;
	return length == 1 ? CONF_PASTED_BYTE : CONF_PASTED_NOTHING;
}

enum conf_pasted conf_form_pasted(const char *text, size_t length)
{
	for (size_t i = 0; i < length; ) {
		size_t letter = conf_form_letter(text + i, length - i);
		enum conf_pasted pasted = (u8)text[i] < 0x80 ? CONF_PASTED_NOTHING :
					  classify(text + i, letter);

		if (pasted)
			return pasted;
		i += letter;
	}
	return CONF_PASTED_NOTHING;
}

const struct conf_form *conf_form_pasted_words(enum conf_pasted pasted)
{
	static const struct conf_form words[] = {
		[CONF_PASTED_QUOTE] = {
			"typographic quotes", "type plain ones, \""
		},
		[CONF_PASTED_DASH] = {
			"a typographic dash", "type a plain one, -"
		},
		[CONF_PASTED_SPACE] = {
			"a non-breaking space", "type a plain one"
		},
		[CONF_PASTED_BYTE] = {
			"a byte that is not UTF-8", "for a quote, dash or space, type a plain one"
		},
	};

	return &words[pasted];
}
