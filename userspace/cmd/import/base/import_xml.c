// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The only user of libxml2. It reads from memory, and stops at a DOCTYPE before anything in it is
 * read. So no entity is ever declared, and no other file or host is asked for one.
 */
#include "import_tree.h"

#include <libxml/SAX2.h>
#include <libxml/parser.h>

#define CHUNK	4096

#if LIBXML_VERSION >= 21200
#define XML_ERROR const xmlError
#else
#define XML_ERROR xmlError
#endif

/**
 * struct reader
 * @skipped: open elements of the status, which is not kept
 * @since_tag: bytes. The time that libxml2 takes for a tag grows with the square of its length.
 */
struct reader {
	struct tree *tree;
	xmlParserCtxtPtr parser;
	unsigned int skipped;
	size_t since_tag;
};

static unsigned int line_of(const struct reader *reader)
{
	return (unsigned int)xmlSAX2GetLineNumber(reader->parser);
}

/* Unless libxml2 is told to substitute entities, it hands over each & as "&#38;". */
static const char *value_copy(struct arena *arena, const xmlChar *begin, const xmlChar *end)
{
	char *value = arena_copy(arena, (const char *)begin, (size_t)(end - begin)), *to = value;

	for (const char *at = value; *at; to++) {
		size_t length = strncmp(at, "&#38;", 5) ? 1 : 5;

		*to = *at;
		at += length;
	}
	*to = '\0';
	return value;
}

/* libxml2 has five pointers for each: name, prefix, namespace, and both ends of the value. */
static void attributes_copy(struct tree *tree, struct element *element, const xmlChar **from,
			    int count)
{
	for (const char **to = element->attribute; count--; from += 5, to += 2) {
		to[0] = arena_print(tree->arena, "%s%s%s", from[1] ? (const char *)from[1] : "",
				    from[1] ? ":" : "", (const char *)from[0]);
		to[1] = value_copy(tree->arena, from[3], from[4]);
		if (!value_among(to[0], "value description xpath path") &&
		    strlen(to[1]) > TREE_NAME_MAX)
			tree_fail(tree, element->line, "%s is longer than %d bytes", to[0],
				  TREE_NAME_MAX);
	}
}

static void transient_add(struct tree *tree, const xmlChar **from, int count)
{
	for (; count--; from += 5) {
		struct transient *transient;

		if (strcmp((const char *)from[0], "name"))
			continue;
		transient = arena_take(tree->arena, sizeof(*transient));
		transient->name = value_copy(tree->arena, from[3], from[4]);
		transient->next = tree->transient;
		tree->transient = transient;
	}
}

static void tag_open(struct reader *reader, const char *name, const xmlChar **attributes, int count)
{
	struct tree *tree = reader->tree;
	struct element *element;

	reader->since_tag = 0;
	if (reader->skipped || (tree->depth == 1 && !strcmp(name, "status"))) {
		if (tree->depth + reader->skipped++ == TREE_DEPTH_MAX)
			tree_fail(tree, line_of(reader), "nested deeper than %d levels",
				  TREE_DEPTH_MAX);
		if (!strcmp(name, "nvpair"))
			transient_add(tree, attributes, count);
	} else if ((element = tree_open(tree, name, line_of(reader), count))) {
		attributes_copy(tree, element, attributes, count);
	}
	if (tree->fault)
		xmlStopParser(reader->parser);
}

static void xml_start(void *arg, const xmlChar *name, const xmlChar *prefix, const xmlChar *uri,
		      int namespaces, const xmlChar **namespace, int attributes, int defaulted,
		      const xmlChar **attribute)
{
	tag_open(arg, (const char *)name, attribute, attributes);
}

static void xml_end(void *arg, const xmlChar *name, const xmlChar *prefix, const xmlChar *uri)
{
	struct reader *reader = arg;

	if (reader->skipped)
		reader->skipped--;
	else if (!reader->tree->fault)
		tree_close(reader->tree);
}

static void xml_text(void *arg, const xmlChar *text, int length)
{
	struct reader *reader = arg;
	struct tree *tree = reader->tree;

	if (tree->depth != 2 || !element_is(tree->open, "name"))
		return;
	if (strlen(tree->name) + (size_t)length > TREE_NAME_MAX)
		tree_fail(tree, line_of(reader), "name is longer than %d bytes", TREE_NAME_MAX);
	else
		memcpy(strchr(tree->name, '\0'), text, (size_t)length);
}

static void xml_doctype(void *arg, const xmlChar *name, const xmlChar *public_id,
			const xmlChar *system_id)
{
	struct reader *reader = arg;

	tree_fail(reader->tree, line_of(reader), "a DOCTYPE is not allowed; a CIB has none");
	xmlStopParser(reader->parser);
}

/* Further lines of libxml2's message quote the input, which may be a password. */
static void xml_error(void *arg, XML_ERROR *error)
{
	struct reader *reader = arg;
	const char *message = error->message ?: "";

	if (error->code == XML_ERR_DOCUMENT_EMPTY)
		tree_fail(reader->tree, (unsigned int)error->line,
			  "cmimport reads XML, not the text of pcs config or crm configure show; "
			  "on a node, run cibadmin -Q >cib.xml, and name that file");
	else if (error->level >= XML_ERR_ERROR)
		tree_fail(reader->tree, (unsigned int)error->line,
			  "this is not the XML that cibadmin -Q prints: %.*s",
			  (int)strcspn(message, "\n"), message);
}

static void feed(struct reader *reader, const char *text, size_t length)
{
	struct tree *tree = reader->tree;

	for (size_t at = 0; at < length && !tree->fault; at += CHUNK) {
		size_t size = length - at < CHUNK ? length - at : CHUNK;

		reader->since_tag += size;
		if (reader->since_tag > TREE_TAG_MAX)
			tree_fail(tree, line_of(reader), "a tag or a text is longer than %d KiB",
				  TREE_TAG_MAX >> 10);
		else if (xmlParseChunk(reader->parser, text + at, (int)size, at + size == length))
			tree_fail(tree, line_of(reader), "this is not well-formed XML");
	}
}

bool tree_read_xml(struct tree *tree, const char *text, size_t length)
{
	struct reader reader = { .tree = tree };
	xmlSAXHandler handler = {
		.initialized = XML_SAX2_MAGIC,
		.startElementNs = xml_start,
		.endElementNs = xml_end,
		.characters = xml_text,
		.internalSubset = xml_doctype,
		.serror = xml_error,
	};

	xmlInitParser();
	/* Faults of the encoding do not go to the parser's handler. */
	xmlSetStructuredErrorFunc(&reader, xml_error);
	reader.parser = xmlCreatePushParserCtxt(&handler, &reader, NULL, 0, NULL);
	if (reader.parser) {
		xmlCtxtUseOptions(reader.parser, XML_PARSE_NONET);
		feed(&reader, text, length);
		xmlFreeParserCtxt(reader.parser);
	}
	xmlSetStructuredErrorFunc(NULL, NULL);
	if (!tree->root || tree->open)
		tree_fail(tree, 1, "this is empty, or only a part of what cibadmin -Q prints");
	return !tree->fault;
}
