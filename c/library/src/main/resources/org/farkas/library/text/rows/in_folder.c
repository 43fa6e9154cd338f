#define IN_FOLDER(...) do { farkas_use_folder(); __VA_ARGS__; } while (0)
