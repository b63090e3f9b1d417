// What the test programs share.

#include <corosync_conf.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CHECK(condition)                                                       \
  do {                                                                         \
    if (!(condition)) {                                                        \
      fprintf(stderr, "%s:%d: failed: %s\n", __FILE__, __LINE__, #condition); \
      exit(1);                                                                 \
    }                                                                          \
  } while (0)

static const char CLUSTER[] =
    "totem {\n  version: 2\n  cluster_name: demo\n  config_version: 1\n  token: 3000\n}\n"
    "nodelist {\n"
    "  node {\n    name: uno\n    nodeid: 1\n    ring0_addr: 10.0.0.1\n  }\n"
    "  node {\n    name: dos\n    nodeid: 2\n    ring0_addr: 10.0.0.2\n  }\n"
    "}\n"
    "quorum {\n  provider: corosync_votequorum\n}\n";

static const char NEW_CLUSTER[] =
    "{\"name\": \"demo\", \"nodes\": [{\"name\": \"uno\", \"addresses\": [\"10.0.0.1\"]}]}";

static const char GROWTH[] =
    "[{\"operation\": \"add-node\", \"name\": \"dos\", \"addresses\": [\"10.0.0.2\"]},"
    " {\"operation\": \"add-link\", \"network\": \"10.1.0.0/24\", \"priority\": 20},"
    " {\"operation\": \"add-device\", \"host\": \"qnetd\", \"algorithm\": \"ffsplit\"}]";

static const char MISSPELLING[] =
    "[{\"operation\": \"set-key\", \"path\": \"totem.tokne\", \"value\": 1}]";

static inline corosync_conf_document *parsed(const char *text) {
  corosync_conf_document *document;
  CHECK(corosync_conf_parse(text, strlen(text), NULL, &document, NULL) == COROSYNC_CONF_OK);
  return document;
}

// The results of a series of calls.
struct tally {
  long calls;
  unsigned long hash;
};

static inline void count_text(struct tally *tally, const char *text) {
  for (; text && *text; text++) tally->hash = tally->hash * 31 + (unsigned char)*text;
}

// Calls every function with documents of its own, with success and with each kind of failure.
static inline struct tally call_everything(void) {
  struct tally tally = {0};
  corosync_conf_document *old = parsed(CLUSTER), *new = parsed(CLUSTER), *foreign = parsed("text\n");
  corosync_conf_document *made;
  corosync_conf_error *error = NULL;
  char *text = NULL;
  const char *paths[] = {"nodelist.node[name=dos].ring0_addr", "totem.token"};
  const char *values[] = {"10.0.1.2", NULL};

#define CALL(status, call)                                   \
  do {                                                       \
    CHECK((call) == COROSYNC_CONF_##status);                 \
    count_text(&tally, text);                                \
    count_text(&tally, corosync_conf_error_message(error));  \
    count_text(&tally, corosync_conf_error_findings(error)); \
    corosync_conf_text_free(text);                           \
    corosync_conf_error_free(error);                         \
    text = NULL;                                             \
    tally.calls++;                                           \
  } while (0)

  CALL(OK, corosync_conf_get(old, "totem.token", &text, NULL, &error));
  CALL(NOT_FOUND, corosync_conf_get(old, "totem.join", &text, NULL, &error));
  CALL(INVALID, corosync_conf_get(old, "totem..token", &text, NULL, &error));
  CALL(OK, corosync_conf_set(new, "totem.netmtu", "1400", &error));
  CALL(REFUSED, corosync_conf_set(new, "totem.token", "abc", &error));
  CALL(OK, corosync_conf_unset(new, "totem.netmtu", &error));
  CALL(OK, corosync_conf_change(new, paths, values, 2, NULL, &error));
  CALL(OK, corosync_conf_print(new, &text, NULL, &error));
  CALL(OK, corosync_conf_show(new, &text, &error));
  CALL(REFUSED, corosync_conf_show(foreign, &text, &error));
  CALL(OK, corosync_conf_lint(new, NULL, &text, &error));
  CALL(OK, corosync_conf_diff(old, "old", new, "new", &text, &error));
  CALL(INVALID, corosync_conf_create("{\"name\": 1}", NULL, &made, &error));
  CALL(OK, corosync_conf_create(NEW_CLUSTER, NULL, &made, &error));
  CALL(OK, corosync_conf_keep_config_version(made, true, &error));
  CALL(OK, corosync_conf_apply(made, GROWTH, NULL, NULL, &error));
  CALL(REFUSED, corosync_conf_apply(made, GROWTH, NULL, NULL, &error));
  CALL(REFUSED, corosync_conf_apply(made, MISSPELLING, NULL, NULL, &error));
  CALL(OK, corosync_conf_apply(made, MISSPELLING, "{\"force\": [\"key-not-read\"]}", NULL, &error));
  CALL(INVALID, corosync_conf_apply(made, "[{\"operation\": ", NULL, NULL, &error));
  CALL(INVALID, corosync_conf_apply(made, "[[[[[[[[[[1]]]]]]]]]]", NULL, NULL, &error));
  CALL(OK, corosync_conf_keys(made, &text, &error));
  CALL(OK, corosync_conf_cluster(made, &text, &error));
#undef CALL

  corosync_conf_free(made);
  corosync_conf_free(old);
  corosync_conf_free(new);
  corosync_conf_free(foreign);
  return tally;
}
