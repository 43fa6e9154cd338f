}

static std::string farkas_differences; /* in the running test */

void ${suite}_report(const char *file, int line, const char *message)
{
    farkas_differences += file + (":" + std::to_string(line) + ": ") + message + "\n";
}

inline std::string farkas_differences_in(void (*test)())
{
    farkas_differences.clear();
    ${suite}_set_up();
    test();
    ${suite}_tear_down();
    return farkas_differences;
}
