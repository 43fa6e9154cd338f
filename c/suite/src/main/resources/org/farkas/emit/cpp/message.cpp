/* Expects an exception whose what() is this message. */
#define EXPECT_THROW_MESSAGE(statement, type, message)                                   \
  EXPECT_THROW(try { statement; } catch (const std::exception &farkas_thrown) {          \
    EXPECT_STREQ(farkas_thrown.what(), message);                                         \
    throw;                                                                               \
  }, type)
