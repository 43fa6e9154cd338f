/* Sets the first elements of an array, and the others to zero. */
#define FARKAS_FILL(array, ...)                                                                  \
  do {                                                                                           \
    const typename std::decay<decltype(array[0])>::type farkas_values[sizeof array / sizeof *array] = {__VA_ARGS__}; \
    std::size_t farkas_index = 0;                                                                \
    for (auto farkas_each : farkas_values) array[farkas_index++] = farkas_each;                  \
  } while (0)
