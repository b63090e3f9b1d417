// Passes NULL, invalid UTF-8 and input past the limits to every function.

#define _POSIX_C_SOURCE 200809L
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>

#include "check.h"

enum { SIZE_LIMIT = 1 << 20, LINE_LIMIT = 20000, TEXT_LIMIT = 4096, JSON_LIMIT = 1 << 18 };

static corosync_conf_document *document;
static corosync_conf_error *error;
static char *text;

#define FAILS(status, call)                               \
  do {                                                    \
    CHECK((call) == COROSYNC_CONF_##status);              \
    CHECK(corosync_conf_error_message(error)[0] != 0);    \
    CHECK(corosync_conf_error_findings(error)[0] == '['); \
    corosync_conf_error_free(error);                      \
  } while (0)

static char *repeated(char character, size_t count) {
  char *result = calloc(count + 1, 1);
  CHECK(result);
  return memset(result, character, count);
}

static void pass_null(void) {
  corosync_conf_document *made;
  const char *none[] = {NULL}, *token[] = {"totem.token"};
  FAILS(INVALID, corosync_conf_parse(NULL, 1, NULL, &made, &error));
  FAILS(INVALID, corosync_conf_parse("", 0, NULL, NULL, &error));
  FAILS(INVALID, corosync_conf_print(NULL, &text, NULL, &error));
  FAILS(INVALID, corosync_conf_print(document, NULL, NULL, &error));
  FAILS(INVALID, corosync_conf_save(NULL, "/dev/null/corosync.conf", &error));
  FAILS(INVALID, corosync_conf_save(document, NULL, &error));
  FAILS(FILE_ERROR, corosync_conf_save(document, "/dev/null/corosync.conf", &error));
  CHECK(corosync_conf_save(document, "/dev/null/corosync.conf", &error) != COROSYNC_CONF_OK);
  CHECK(corosync_conf_error_errno(error) == ENOTDIR && corosync_conf_error_errno(NULL) == 0);
  corosync_conf_error_free(error);
  FAILS(INVALID, corosync_conf_get(NULL, "totem.token", &text, NULL, &error));
  FAILS(INVALID, corosync_conf_get(document, NULL, &text, NULL, &error));
  FAILS(INVALID, corosync_conf_get(document, "totem.token", NULL, NULL, &error));
  FAILS(INVALID, corosync_conf_set(NULL, "totem.token", "5000", &error));
  FAILS(INVALID, corosync_conf_set(document, NULL, "5000", &error));
  FAILS(INVALID, corosync_conf_set(document, "totem.token", NULL, &error));
  FAILS(INVALID, corosync_conf_unset(NULL, "totem.token", &error));
  FAILS(INVALID, corosync_conf_unset(document, NULL, &error));
  FAILS(INVALID, corosync_conf_change(NULL, token, none, 1, NULL, &error));
  FAILS(INVALID, corosync_conf_change(document, NULL, none, 1, NULL, &error));
  FAILS(INVALID, corosync_conf_change(document, token, NULL, 1, NULL, &error));
  FAILS(INVALID, corosync_conf_change(document, none, none, 1, NULL, &error));
  FAILS(INVALID, corosync_conf_create(NULL, NULL, &made, &error));
  FAILS(INVALID, corosync_conf_create(NEW_CLUSTER, NULL, NULL, &error));
  FAILS(INVALID, corosync_conf_apply(NULL, "[]", NULL, NULL, &error));
  FAILS(INVALID, corosync_conf_apply(document, NULL, NULL, NULL, &error));
  FAILS(INVALID, corosync_conf_keep_config_version(NULL, true, &error));
  FAILS(INVALID, corosync_conf_set_profile(NULL, "proxmox", &error));
  FAILS(INVALID, corosync_conf_set_profile(document, "pve", &error));
  FAILS(INVALID, corosync_conf_keys(NULL, &text, &error));
  FAILS(INVALID, corosync_conf_keys(document, NULL, &error));
  FAILS(INVALID, corosync_conf_cluster(NULL, &text, &error));
  FAILS(INVALID, corosync_conf_cluster(document, NULL, &error));
  FAILS(INVALID, corosync_conf_show(NULL, &text, &error));
  FAILS(INVALID, corosync_conf_show(document, NULL, &error));
  FAILS(INVALID, corosync_conf_lint(NULL, NULL, &text, &error));
  FAILS(INVALID, corosync_conf_lint(document, NULL, NULL, &error));
  FAILS(INVALID, corosync_conf_diff(NULL, NULL, document, NULL, &text, &error));
  FAILS(INVALID, corosync_conf_diff(document, NULL, NULL, NULL, &text, &error));
  FAILS(INVALID, corosync_conf_diff(document, NULL, document, NULL, NULL, &error));
  CHECK(corosync_conf_show(NULL, NULL, NULL) == COROSYNC_CONF_INVALID);
  CHECK(!corosync_conf_error_message(NULL) && !corosync_conf_error_findings(NULL));
  corosync_conf_free(NULL);
  corosync_conf_text_free(NULL);
  corosync_conf_error_free(NULL);

  CHECK(corosync_conf_parse(NULL, 0, NULL, &made, &error) == COROSYNC_CONF_OK && !error);
  CHECK(corosync_conf_change(made, NULL, NULL, 0, NULL, NULL) == COROSYNC_CONF_OK);
  corosync_conf_free(made);
}

static void pass_wrong_string(const char *wrong) {
  corosync_conf_document *made;
  FAILS(INVALID, corosync_conf_parse("", 0, wrong, &made, &error));
  FAILS(INVALID, corosync_conf_get(document, wrong, &text, NULL, &error));
  FAILS(INVALID, corosync_conf_set(document, wrong, "1", &error));
  FAILS(INVALID, corosync_conf_set(document, "totem.cluster_name", wrong, &error));
  FAILS(INVALID, corosync_conf_unset(document, wrong, &error));
  FAILS(INVALID, corosync_conf_lint(document, wrong, &text, &error));
  FAILS(INVALID, corosync_conf_diff(document, wrong, document, NULL, &text, &error));
  FAILS(INVALID, corosync_conf_diff(document, NULL, document, wrong, &text, &error));
}

static void pass_wrong_json(const char *wrong) {
  corosync_conf_document *made;
  FAILS(INVALID, corosync_conf_create(wrong, NULL, &made, &error));
  FAILS(INVALID, corosync_conf_apply(document, wrong, NULL, NULL, &error));
  FAILS(INVALID, corosync_conf_apply(document, "[]", wrong, NULL, &error));
}

static void *pass_deep_json(void *unused) {
  for (size_t depth = 2; depth <= JSON_LIMIT / 2; depth *= 2) {
    char *nested = repeated('[', 2 * depth);
    pass_wrong_json(nested);
    memset(nested + depth, ']', depth);
    pass_wrong_json(nested);
  }
  return unused;
}

// The header promises that 1 MiB of stack is enough.
static void run_with_small_stack(void *(*work)(void *)) {
  pthread_attr_t attributes;
  pthread_t thread;
  CHECK(pthread_attr_init(&attributes) == 0 && pthread_attr_setstacksize(&attributes, 1 << 20) == 0);
  CHECK(pthread_create(&thread, &attributes, work, NULL) == 0 && pthread_join(thread, NULL) == 0);
}

static void pass_too_much(void) {
  corosync_conf_document *made;
  const char *token[] = {"totem.token"};
  char *comment = repeated('#', SIZE_LIMIT + 1), *lines = repeated('\n', LINE_LIMIT + 1);
  FAILS(TOO_LARGE, corosync_conf_parse(comment, SIZE_LIMIT + 1, NULL, &made, &error));
  FAILS(TOO_LARGE, corosync_conf_parse(comment, SIZE_MAX, NULL, &made, &error));
  FAILS(TOO_LARGE, corosync_conf_parse(lines, LINE_LIMIT + 1, NULL, &made, &error));
  FAILS(INVALID, corosync_conf_change(document, token, token, SIZE_MAX, NULL, &error));

  CHECK(corosync_conf_parse(comment, SIZE_LIMIT, NULL, &made, NULL) == COROSYNC_CONF_OK);
  corosync_conf_free(made);
  strcpy(comment, CLUSTER);
  int free_lines = LINE_LIMIT;
  for (const char *next = CLUSTER; *next; next++) free_lines -= *next == '\n';
  made = parsed(strncat(comment, lines, free_lines));
  FAILS(TOO_LARGE, corosync_conf_set(made, "totem.netmtu", "1400", &error));
  corosync_conf_free(made);
}

static void check_results_of_failures(void) {
  corosync_conf_document *made = document;
  char stale[] = "stale";
  size_t length = 1;
  bool changed = true;
  text = stale;
  FAILS(INVALID, corosync_conf_parse("", 0, "three", &made, &error));
  FAILS(NOT_FOUND, corosync_conf_get(document, "totem.join", &text, &length, &error));
  FAILS(INVALID, corosync_conf_change(NULL, NULL, NULL, 0, &changed, &error));
  CHECK(!made && !text && length == 0 && !changed);
  CHECK(corosync_conf_print(document, &text, &length, NULL) == COROSYNC_CONF_OK);
  CHECK(length == strlen(CLUSTER) && strcmp(text, CLUSTER) == 0);
}

// In a program, Swift's runtime catches signals to print a backtrace.
static void check_signal_handlers(void) {
  for (int number = 1; number <= SIGSYS; number++) {
    struct sigaction action;
    CHECK(sigaction(number, NULL, &action) == 0);
    CHECK(action.sa_handler == SIG_DFL || action.sa_handler == SIG_IGN);
  }
}

int main(void) {
  document = parsed(CLUSTER);
  pass_null();
  pass_wrong_string("a\xFF");
  pass_wrong_string("\xED\xA0\x80");
  pass_wrong_string(repeated('a', TEXT_LIMIT + 1));
  pass_wrong_json("");
  pass_wrong_json("null");
  pass_wrong_json("[\"a\xFF\"]");
  pass_wrong_json("{\"\\ud800\": 1}");
  pass_wrong_json("{\"force\": [], \"force\": []}");
  // Foundation's decoder traps on this number.
  char number[300];
  snprintf(number, sizeof number, "[9007199254740993%0200de-200]", 0);
  pass_wrong_json(number);
  pass_wrong_json(memcpy(repeated(' ', JSON_LIMIT + 1), "[]", 2));
  run_with_small_stack(pass_deep_json);
  pass_too_much();
  check_results_of_failures();
  check_signal_handlers();
}
