#include FRAMEWORK_HEADER
#define ROW(call, expected) do { ROW_RUN(call); EXPECT_STREQ(row_text(), expected) << #call; } while (0)
int main(int argc, char **argv) { testing::InitGoogleTest(&argc, argv); return RUN_ALL_TESTS(); }
