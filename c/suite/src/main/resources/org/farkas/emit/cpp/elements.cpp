/* Compares the first elements of an array or container. */
#define EXPECT_ELEMENTS(actual, ...)                                                      \
  do {                                                                                    \
    const std::decay<decltype((actual)[0])>::type farkas_expected[] = {__VA_ARGS__};      \
    std::size_t farkas_index = 0;                                                         \
    for (auto farkas_each : farkas_expected) EXPECT_EQ((actual)[farkas_index++], farkas_each); \
  } while (0)
