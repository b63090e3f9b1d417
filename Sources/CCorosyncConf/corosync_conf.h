/*
 * Reads, checks, changes and compares the content of corosync.conf, and keeps its comments and layout.
 *
 *   cc program.c $(pkg-config --cflags --libs corosync-conf)
 *
 * The library works on bytes. It opens no file, resolves no name of a host or a user, and does not talk
 * to corosync. To change a running cluster, run corosync-edit with --format json.
 *
 * Errors
 *   A function that can fail returns a status. Unless that is COROSYNC_CONF_OK, no document has changed,
 *   and its results are NULL or 0. Its last parameter, error, may be NULL. Otherwise *error is set to
 *   NULL after a success, and to a new error after a failure.
 *   No content and no NULL pointer ends the process; only running out of memory does.
 *
 * Ownership
 *   The library keeps no pointer to an argument. You own what it returns through a pointer: release a
 *   document with corosync_conf_free, a text with corosync_conf_text_free, and an error with
 *   corosync_conf_error_free. All three accept NULL.
 *
 * Threads
 *   Any thread may call any function, also with the same document. Only freeing an object must not
 *   overlap with another use of it. A thread needs 1 MiB of stack.
 *
 * Texts
 *   String arguments are UTF-8, end with NUL, and have at most 4096 bytes. Every text that the library
 *   returns ends with a NUL, which its length does not count. JSON is that of the command with
 *   --format json; see corosync-edit-json(8). JSON and messages are UTF-8, and hide secrets such as
 *   totem.key. corosync_conf_print and corosync_conf_get return secrets as they are.
 *
 * Paths
 *   A path names a key, as for the commands: "totem.token", "nodelist.node[name=uno].ring0_addr".
 *
 * SPDX-License-Identifier: Apache-2.0
 */

#ifndef COROSYNC_CONF_H
#define COROSYNC_CONF_H

#include <stdbool.h>
#include <stddef.h>

#ifdef __cplusplus
extern "C" {
#endif

/* The content of one corosync.conf. */
typedef struct corosync_conf_document corosync_conf_document;

/* The reason for a failure. */
typedef struct corosync_conf_error corosync_conf_error;

/* Later versions may add values; treat every value but COROSYNC_CONF_OK as a failure. */
typedef enum corosync_conf_status {
  COROSYNC_CONF_OK = 0,
  /* An argument is wrong: NULL, too long, not UTF-8, or not a path or a version. */
  COROSYNC_CONF_INVALID = 1,
  /* The content has, or would get, more than 1 MiB or more than 20,000 lines. */
  COROSYNC_CONF_TOO_LARGE = 2,
  /* The document does not have the key. */
  COROSYNC_CONF_NOT_FOUND = 3,
  /* A change would add a mistake, a path matches several sections, or corosync can't read the text. */
  COROSYNC_CONF_REFUSED = 4
} corosync_conf_status;

/*
 * Makes a document from a copy of length bytes; bytes may be NULL if length is 0.
 *
 * Any content within the size limit is accepted: corosync_conf_lint finds its mistakes. release is the
 * version of corosync whose rules apply to the document, such as "3.1.7"; NULL for the newest.
 */
corosync_conf_status corosync_conf_parse(const void *bytes, size_t length, const char *release,
                                         corosync_conf_document **document,
                                         corosync_conf_error **error);

void corosync_conf_free(corosync_conf_document *document);

/*
 * Returns the content: the bytes that were parsed, with the changes since then.
 *
 * They may include NUL, and need not be UTF-8. length may be NULL.
 */
corosync_conf_status corosync_conf_print(const corosync_conf_document *document, char **bytes,
                                         size_t *length, corosync_conf_error **error);

/*
 * Returns the value that corosync uses for a key, as it is written in the file.
 *
 * The value need not be UTF-8. length may be NULL. A key that is not set is COROSYNC_CONF_NOT_FOUND,
 * even if it has a default; corosync_conf_show has the values in effect.
 */
corosync_conf_status corosync_conf_get(const corosync_conf_document *document, const char *path,
                                       char **value, size_t *length, corosync_conf_error **error);

/* Sets one key, like corosync_conf_change. */
corosync_conf_status corosync_conf_set(corosync_conf_document *document, const char *path,
                                       const char *value, corosync_conf_error **error);

/* Removes one key, or a section with its content, like corosync_conf_change. */
corosync_conf_status corosync_conf_unset(corosync_conf_document *document, const char *path,
                                         corosync_conf_error **error);

/*
 * Sets paths[i] to values[i], or removes it if values[i] is NULL: all count paths in order, or none.
 *
 * Missing keys and sections are added. The change is refused if its result has a new error or a new
 * misspelt key; mistakes that the document already has don't count. If the content differs afterwards,
 * totem.config_version is incremented once, and *changed is true. changed may be NULL. count is at most
 * 20,000.
 *
 * This does not check whether a running cluster can reload the result; corosync_conf_diff does.
 */
corosync_conf_status corosync_conf_change(corosync_conf_document *document,
                                          const char *const *paths, const char *const *values,
                                          size_t count, bool *changed, corosync_conf_error **error);

/*
 * Returns all keys and the values in effect as a JSON object, like "corosync-edit show".
 *
 * Users and groups in uidgid are listed only if the file gives their numbers.
 */
corosync_conf_status corosync_conf_show(const corosync_conf_document *document, char **json,
                                        corosync_conf_error **error);

/*
 * Returns the findings as a JSON array, like "corosync-edit lint"; findings are not a failure.
 *
 * name is the name of the file in the findings; NULL for "-". As with the command, each finding links to
 * its rule if the documentation is installed, or if COROSYNC_EDIT_RULES_URL is set.
 */
corosync_conf_status corosync_conf_lint(const corosync_conf_document *document, const char *name,
                                        char **json, corosync_conf_error **error);

/*
 * Returns the differences and the effect of a reload as a JSON object, like "corosync-edit diff".
 *
 * The names stand for the files in the result; NULL for "-". Both documents must have the same release.
 */
corosync_conf_status corosync_conf_diff(const corosync_conf_document *before, const char *before_name,
                                        const corosync_conf_document *after, const char *after_name,
                                        char **json, corosync_conf_error **error);

void corosync_conf_text_free(char *text);

/* Returns the reason as one line that is safe to print; NULL for NULL. The error owns the text. */
const char *corosync_conf_error_message(const corosync_conf_error *error);

/*
 * Returns the findings behind an error as a JSON array, in the form of corosync_conf_lint.
 *
 * For a refused change, these are the new findings, with their positions in the refused content. The
 * array may be empty. Returns NULL for NULL. The error owns the text.
 */
const char *corosync_conf_error_findings(const corosync_conf_error *error);

void corosync_conf_error_free(corosync_conf_error *error);

#ifdef __cplusplus
}
#endif

#endif
