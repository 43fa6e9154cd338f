#include <catch2/catch_session.hpp>
#include <catch2/catch_test_macros.hpp>
#define TEST(group, name) TEST_CASE(#group "." #name)
#define ROW(call, expected) do { ROW_RUN(call); INFO(#call); CHECK(std::string(row_text()) == expected); } while (0)
int main(int argc, char **argv) { return Catch::Session().run(argc, argv); }
