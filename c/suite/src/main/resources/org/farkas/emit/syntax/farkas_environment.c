/* The environment that getenv() shows to the source under test, separate from the real one. */
#ifdef FARKAS_FREESTANDING
#define FARKAS_VARIABLES 8
#else
#define FARKAS_VARIABLES 64
#endif

static struct {
    const char *name;
    char *value;
} farkas_environment_entries[FARKAS_VARIABLES];
static int farkas_environment_count;

static void farkas_environment(const char *name, char *value)
{
#ifdef FARKAS_FREESTANDING
    if (farkas_environment_count == FARKAS_VARIABLES) {
        farkas_skip("it sets too many environment variables");
    }
#endif
    farkas_environment_entries[farkas_environment_count].name = name;
    farkas_environment_entries[farkas_environment_count].value = value;
    farkas_environment_count++;
}

/* Whether the running test sets this variable. */
static int farkas_environment_has(const char *name, char **value)
{
    int i;

    for (i = 0; i < farkas_environment_count; i++) {
        if (__builtin_strcmp(farkas_environment_entries[i].name, name) == 0) {
            *value = farkas_environment_entries[i].value;
            return 1;
        }
    }
    return 0;
}
