#include <vector>
static std::vector<void (*)()> row_tests;
#define TEST(group, name) \
    static void group##_##name##_rows(); \
    static const bool group##_##name##_listed = (row_tests.push_back(group##_##name##_rows), true); \
    static void group##_##name##_rows()
int main() { for (auto test : row_tests) test(); return rows_done(); }
