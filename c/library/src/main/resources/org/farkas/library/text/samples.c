/* Reads a file of the project. A build in another folder finds it by the path of this file. */
static __attribute__((unused)) struct farkas_data farkas_read_sample(const char *name)
{
    char path[4096];
    const char *end = strrchr(__FILE__, '/');
    int file;

    snprintf(path, sizeof path, "%s%s", farkas_project, name);
    file = farkas_open_at(farkas_home, path, 0);
    if (file < 0 && end != NULL) {
        snprintf(path, sizeof path, "%.*s/%s%s", (int)(strlen(__FILE__) - strlen(end)), __FILE__,
                farkas_project, name);
        file = farkas_open_at(farkas_home, path, 0);
    }
    farkas_require(file >= 0, name);
    return farkas_read_file(file);
}
