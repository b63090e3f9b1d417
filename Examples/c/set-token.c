// Prints the standard input with another token timeout: set-token MILLISECONDS <corosync.conf
//
//   cc -o set-token set-token.c $(pkg-config --cflags --libs corosync-conf)

#include <corosync_conf.h>
#include <stdio.h>

int main(int argc, char **argv) {
  if (argc != 2) {
    fputs("usage: set-token MILLISECONDS <corosync.conf\n", stderr);
    return 64;
  }
  // One byte more than the limit, so that a larger file is refused and not truncated.
  static char input[(1 << 20) + 1];
  size_t length = fread(input, 1, sizeof input, stdin);
  if (ferror(stdin)) {
    perror("error");
    return 2;
  }

  corosync_conf_document *document = NULL;
  corosync_conf_error *error = NULL;
  char *output = NULL;
  bool failed = corosync_conf_parse(input, length, NULL, &document, &error) ||
                corosync_conf_set(document, "totem.token", argv[1], &error) ||
                corosync_conf_print(document, &output, &length, &error);
  if (failed) {
    fprintf(stderr, "error: %s\n", corosync_conf_error_message(error));
  } else {
    fwrite(output, 1, length, stdout);
  }

  corosync_conf_text_free(output);
  corosync_conf_error_free(error);
  corosync_conf_free(document);
  return failed;
}
