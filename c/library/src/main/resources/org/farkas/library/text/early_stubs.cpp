/* The stubs for the date and chance also act before main(), where a global generator gets its seed. */
static bool farkas_has_started;

extern "C" int __real_main(int, char **, char **);
extern "C" int __wrap_main(int count, char **words, char **variables) {
  farkas_has_started = true;
  return __real_main(count, words, variables);
}
