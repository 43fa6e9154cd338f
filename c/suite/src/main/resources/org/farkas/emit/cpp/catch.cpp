/* For the macros above. */
#define EXPECT_TRUE(condition) REQUIRE((condition))
#define EXPECT_EQ(actual, expected) REQUIRE((actual) == (expected))
#define EXPECT_STREQ(actual, expected) REQUIRE(std::string(actual) == (expected))
#define EXPECT_THROW(statement, type) REQUIRE_THROWS_AS(([&] { statement; }()), type)
