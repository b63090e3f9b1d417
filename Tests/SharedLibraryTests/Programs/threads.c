// Calls the library from eight threads, which start before it is first used: threads ROUNDS

#include <pthread.h>

#include "check.h"

enum { THREADS = 8, STACK = 1 << 20, DEEPEST = 126 };

static int rounds;
static corosync_conf_document *shared;
static unsigned long hashes[THREADS];

// Sections that are nested as deeply as corosync allows need the most stack.
static void show_deep_sections(void) {
  char text[DEEPEST * 6 + 6] = "";
  for (int depth = 0; depth < DEEPEST; depth++) strcat(text, "a {\n");
  strcat(text, "b: 1\n");
  for (int depth = 0; depth < DEEPEST; depth++) strcat(text, "}\n");
  corosync_conf_document *document = parsed(text);
  char *json;
  CHECK(corosync_conf_show(document, &json, NULL) == COROSYNC_CONF_OK && strstr(json, "\"b\""));
  corosync_conf_text_free(json);
  corosync_conf_free(document);
}

static void *use_own_documents(void *number) {
  for (int round = 0; round < rounds; round++) hashes[*(int *)number] += call_everything().hash;
  show_deep_sections();
  return NULL;
}

static void *change_shared_document(void *number) {
  for (int round = 0; round < rounds; round++) {
    char token[32];
    snprintf(token, sizeof token, "%d", 4000 + round * THREADS + *(int *)number);
    CHECK(corosync_conf_set(shared, "totem.token", token, NULL) == COROSYNC_CONF_OK);
  }
  return NULL;
}

static void run_threads(void *(*work)(void *)) {
  pthread_t threads[THREADS];
  int numbers[THREADS];
  pthread_attr_t attributes;
  CHECK(pthread_attr_init(&attributes) == 0 && pthread_attr_setstacksize(&attributes, STACK) == 0);
  for (int i = 0; i < THREADS; i++) {
    numbers[i] = i;
    CHECK(pthread_create(&threads[i], &attributes, work, &numbers[i]) == 0);
  }
  for (int i = 0; i < THREADS; i++) CHECK(pthread_join(threads[i], NULL) == 0);
}

int main(int argc, char **argv) {
  CHECK(argc == 2);
  rounds = atoi(argv[1]);
  run_threads(use_own_documents);
  unsigned long alone = call_everything().hash * rounds;
  for (int i = 0; i < THREADS; i++) CHECK(hashes[i] == alone);

  // Each change increments the version, so a lost one would show.
  shared = parsed(CLUSTER);
  run_threads(change_shared_document);
  char *version;
  CHECK(corosync_conf_get(shared, "totem.config_version", &version, NULL, NULL) == COROSYNC_CONF_OK);
  CHECK(atoi(version) == 1 + THREADS * rounds);
}
