/*
 * Creates, reads, checks, changes and compares corosync.conf, and keeps its comments and layout.
 *
 *   cc program.c $(pkg-config --cflags --libs corosync-conf)
 *
 * The library works on bytes. Only corosync_conf_save opens a file. It resolves no name of a host or a
 * user, and does not talk to corosync. To change a running cluster, run corosync-edit with
 * --format json.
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
 *   Any thread may call any function, even with the same document. Only freeing an object must not
 *   overlap with another use of it. A thread needs 1 MiB of stack.
 *
 * Texts
 *   String arguments are UTF-8, end with NUL, and have at most 4096 bytes. Every text that the library
 *   returns ends with a NUL, which its length does not count. JSON is that of the command with
 *   --format json; see corosync-edit-json(8). JSON and messages are UTF-8, and hide secrets such as
 *   totem.key. corosync_conf_print and corosync_conf_get return secrets as they are.
 *
 * JSON arguments
 *   A JSON argument has at most 256 KiB and 8 levels of nesting, and each string in it at most 4096
 *   bytes. An unknown or repeated member is an error, and a member that is null counts as missing.
 *   Numbers are plain digits, and times are in milliseconds. Grammar/operations.schema.json is the JSON
 *   Schema.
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
  /* An argument is wrong: NULL, too long, not UTF-8, or not a path, a version or the expected JSON. */
  COROSYNC_CONF_INVALID = 1,
  /* The content has, or would get, more than 1 MiB or more than 20,000 lines. */
  COROSYNC_CONF_TOO_LARGE = 2,
  /* The document does not have the key. */
  COROSYNC_CONF_NOT_FOUND = 3,
  /*
   * A change would add a mistake, a path matches several sections, corosync can't read the text, or a
   * running cluster uses the file.
   */
  COROSYNC_CONF_REFUSED = 4,
  /* A file could not be read or written. */
  COROSYNC_CONF_FILE_ERROR = 5
} corosync_conf_status;

/*
 * Makes a document from a copy of length bytes; bytes may be NULL if length is 0.
 *
 * Any content within the size limit is accepted: corosync_conf_lint finds its mistakes. release is the
 * version of corosync whose rules apply to the document, such as "3.1.7"; NULL for "3.2.0+udpu",
 * the newest one in the build that allows the most.
 */
corosync_conf_status corosync_conf_parse(const void *bytes, size_t length, const char *release,
                                         corosync_conf_document **document,
                                         corosync_conf_error **error);

/*
 * Makes the document for a new cluster, like "corosync-edit create". cluster is a JSON object:
 *
 *   {"name": "demo", "nodes": [{"name": "uno", "addresses": ["10.0.0.1", "10.1.0.1"]},
 *                              {"name": "dos", "addresses": ["10.0.0.2", "10.1.0.2"]}]}
 *
 * The addresses are those on link 0, link 1, and so on. These members are optional:
 *
 *   links              the settings of links: [{"link": 1, "priority": 20, "port": 5410}]
 *   profile            the tool or platform that the document is for; see corosync_conf_set_profile
 *   keepNames          true to accept host names as addresses
 *   keepConfigVersion  true to write no config_version; see corosync_conf_keep_config_version
 *   force              the names of the rules whose findings are accepted
 *
 * Any other finding refuses the file, even a warning. The log file is in /var/log/corosync. release is as
 * for corosync_conf_parse.
 */
corosync_conf_status corosync_conf_create(const char *cluster, const char *release,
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
 * Writes the content to a file, so that nobody ever sees half of it.
 *
 * The file of a running corosync and the shared file of Proxmox VE are COROSYNC_CONF_REFUSED; pass the
 * content to "corosync-edit apply -" instead.
 *
 * An existing file is replaced atomically, and keeps its owner, mode, ACL and label, except that other
 * users lose their permissions if it gets a secret. Symbolic links are followed, and a file with several
 * hard links is refused. A new file gets the mode 0644, or 0600 if the content has a secret. After
 * COROSYNC_CONF_FILE_ERROR, the message says if the file was written.
 */
corosync_conf_status corosync_conf_save(const corosync_conf_document *document, const char *file,
                                        corosync_conf_error **error);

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
 * 20,000. Timers accept a unit, such as "5s".
 *
 * This does not check whether a running cluster can reload the result; corosync_conf_diff does.
 */
corosync_conf_status corosync_conf_change(corosync_conf_document *document,
                                          const char *const *paths, const char *const *values,
                                          size_t count, bool *changed, corosync_conf_error **error);

/*
 * Applies a JSON list of at most 256 operations as one change: all of them in order, or none.
 *
 *   [{"operation": "add-node", "name": "tres", "addresses": ["10.0.0.3"]},
 *    {"operation": "add-link", "network": "10.1.0.0/24", "priority": 20}]
 *
 * Each operation does what its command does with --file, including the changes that follow from it, such
 * as two_node. The members are named after the command's options; those in brackets are optional.
 *
 *   operation      command           members
 *   add-node       node add          name, addresses, [nodeid, votes, keepNames, ifNeeded]
 *   remove-nodes   node remove       nodes, [ifNeeded]
 *   rename-node    node rename       node, name
 *   add-link       link add          ADDRESSES, [link, LINK SETTINGS, ifNeeded]
 *   remove-link    link remove       link, [ifNeeded]
 *   move-link      link move         link, ADDRESSES
 *   swap-links     link move --swap  link, other
 *   set-link       link set          link, [LINK SETTINGS]
 *   add-device     qdevice add       host, [algorithm, DEVICE SETTINGS]
 *   set-device     qdevice set       [host, algorithm, DEVICE SETTINGS]
 *   remove-device  qdevice remove    [twoNode, ifNeeded]
 *   set-quorum     quorum set        [options, votes]
 *   set-key        set               path, value
 *   unset-key      unset             path
 *   convert        convert           [names, nodes]
 *   format         fmt               [indent]
 *
 *   ADDRESSES        addresses or network or both, [hostPartOf, keepNames]
 *   LINK SETTINGS    port, priority, transport, pingInterval, pingTimeout, pingPrecision, pongCount
 *   DEVICE SETTINGS  port, tls, tieBreaker, votes, timeout, syncTimeout, connectTimeout, keepActive,
 *                    heuristics, heuristicsInterval, heuristicsTimeout, heuristicsSyncTimeout, commands
 *
 * The default algorithm of add-device is ffsplit for an even number of nodes, and lms for an odd one.
 *
 * A node is given by its name or nodeid. Each one in remove-nodes counts as an operation. Host names are
 * not resolved: they are refused as addresses of nodes, unless keepNames is true. These members are not
 * plain strings, numbers or booleans:
 *
 *   addresses of a node  ["10.0.0.3", "10.1.0.3"] from link 0 on, or {"0": "10.0.0.3", "2": "10.2.0.3"}
 *   addresses of a link  {"uno": "10.1.0.1", "dos": "10.1.0.2"}
 *   commands             [{"name": "ping", "command": "/bin/ping -c 1 10.0.0.254"}]
 *   options              {"two_node": true, "expected_votes": "default", "auto_tie_breaker_node": ["uno"]}
 *   votes of set-quorum  {"uno": 2}
 *   names                {"10.0.0.1": "uno"}
 *   nodes of convert     as for corosync_conf_create
 *
 * The change is refused if its result has a new error, or a hazard such as split-brain or key-not-read.
 * The message and the findings of the error have their names. To accept them, as --force does, pass
 * {"force": ["split-brain"]} as options; otherwise options may be NULL.
 *
 * If the content differs afterwards, *changed is true, and totem.config_version is incremented once,
 * unless the list only formats. changed may be NULL.
 */
corosync_conf_status corosync_conf_apply(corosync_conf_document *document, const char *operations,
                                         const char *options, bool *changed,
                                         corosync_conf_error **error);

/*
 * Decides whether later changes of this document leave totem.config_version to the caller.
 *
 * By default every change increments the key, and adds it if it is missing. If its value is not a number,
 * a change that does not correct it is refused.
 */
corosync_conf_status corosync_conf_keep_config_version(corosync_conf_document *document, bool keep,
                                                       corosync_conf_error **error);

/*
 * Names the tool or platform that this document is for: "proxmox", "pcs", "crmsh", "azure", "aws", "gcp"
 * or "sap"; NULL for none.
 *
 * Later changes and corosync_conf_lint apply its rules too. With "proxmox", no operation enables two_node
 * by itself. A parsed document has no profile, and a created one has that of its cluster.
 */
corosync_conf_status corosync_conf_set_profile(corosync_conf_document *document, const char *profile,
                                               corosync_conf_error **error);

/* Returns the paths of the keys in all sections as a JSON array of strings, in the order of the file. */
corosync_conf_status corosync_conf_keys(const corosync_conf_document *document, char **json,
                                        corosync_conf_error **error);

/*
 * Returns the cluster's name, nodes, links and device as a JSON object, with defaults filled in.
 *
 * Nodes have nodeid, name, votes and addresses, as in "corosync-edit node list". Links have link,
 * priority, port and transport, as in "link list". The device has model, host, port, algorithm and
 * votes. A member whose value is missing or invalid in the file is left out.
 */
corosync_conf_status corosync_conf_cluster(const corosync_conf_document *document, char **json,
                                           corosync_conf_error **error);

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
 * Its field needsHigherVersion is true if config_version should have risen, and has not.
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

/* Returns the errno that has kept a file from being written, such as EACCES; 0 if there is none. */
int corosync_conf_error_errno(const corosync_conf_error *error);

void corosync_conf_error_free(corosync_conf_error *error);

#ifdef __cplusplus
}
#endif

#endif
