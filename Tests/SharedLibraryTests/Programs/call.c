// Prints the result of one function, or exits with its status:
//   call RELEASE FILE (print | show | lint | diff NEW | get PATH | set PATH VALUE | unset PATH |
//                      apply OPERATIONS OPTIONS | create CLUSTER)

#include "check.h"

static void require(corosync_conf_status status) {
  if (status != COROSYNC_CONF_OK) exit(status);
}

static corosync_conf_document *load(const char *path, const char *release) {
  static char bytes[1 << 21];
  FILE *file = fopen(path, "rb");
  CHECK(file);
  corosync_conf_document *document;
  require(corosync_conf_parse(bytes, fread(bytes, 1, sizeof bytes, file), release, &document, NULL));
  fclose(file);
  return document;
}

int main(int argc, char **argv) {
  CHECK(argc >= 4);
  const char *release = argv[1], *file = argv[2], *verb = argv[3];
  corosync_conf_document *document = load(file, release);
  char *text;
  size_t length = 0;
  if (strcmp(verb, "show") == 0) {
    require(corosync_conf_show(document, &text, NULL));
  } else if (strcmp(verb, "lint") == 0) {
    require(corosync_conf_lint(document, file, &text, NULL));
  } else if (strcmp(verb, "diff") == 0) {
    require(corosync_conf_diff(document, file, load(argv[4], release), argv[4], &text, NULL));
  } else if (strcmp(verb, "get") == 0) {
    require(corosync_conf_get(document, argv[4], &text, &length, NULL));
  } else {
    if (strcmp(verb, "set") == 0) require(corosync_conf_set(document, argv[4], argv[5], NULL));
    if (strcmp(verb, "unset") == 0) require(corosync_conf_unset(document, argv[4], NULL));
    if (strcmp(verb, "apply") == 0) require(corosync_conf_apply(document, argv[4], argv[5], NULL, NULL));
    if (strcmp(verb, "create") == 0) require(corosync_conf_create(argv[4], release, &document, NULL));
    require(corosync_conf_print(document, &text, &length, NULL));
  }
  fwrite(text, 1, length ? length : strlen(text), stdout);
}
