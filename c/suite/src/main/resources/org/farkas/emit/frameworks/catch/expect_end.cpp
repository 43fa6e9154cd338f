
/* Runs a test in a child process, and says what is wrong with the end of that process. */
static std::string farkas_differences_in(void (*test)(), farkas_ending ending, int code)
{
    const char *wrong = farkas_in_process(test, ending, code);

    return wrong != NULL ? wrong : "";
}
#else
static std::string farkas_differences_in(void (*)(), farkas_ending, int)
{
    return "it needs its own process";
}
#endif
