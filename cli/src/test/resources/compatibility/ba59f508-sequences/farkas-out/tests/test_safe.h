/* The stubs and helpers of test_safe.cpp, written by Farkas. */
#include <climits>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <limits>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <unistd.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

/* Defines private_MEMBER(object), which reads a member that no getter returns. The class stays as
   it is: an explicit instantiation may name private members. */
template <class T> using farkas_private = typename std::conditional<std::is_scalar<T>::value, typename std::remove_cv<T>::type, const T &>::type;
#define FARKAS_PRIVATE(Class, member, ...) FARKAS_PRIVATE_AT(__COUNTER__, Class, member, __VA_ARGS__)
#define FARKAS_PRIVATE_AT(number, ...) FARKAS_PRIVATE_NUMBERED(number, __VA_ARGS__)
#define FARKAS_PRIVATE_NUMBERED(number, Class, member, ...) \
  farkas_private<__VA_ARGS__> private_##member(const Class &); \
  template <class FarkasPointer, FarkasPointer farkas_pointer> struct farkas_access_##number { \
    friend farkas_private<__VA_ARGS__> private_##member(const Class &farkas_object) { \
      return static_cast<farkas_private<__VA_ARGS__>>(farkas_object.*farkas_pointer); \
    } \
  }; \
  template struct farkas_access_##number<decltype(&Class::member), &Class::member>

#define main farkas_user_main
#include "../../safe.cpp"
#undef main

using testing::_;
using testing::NiceMock;
using testing::Return;

struct MockAlarm : Alarm {
  MOCK_METHOD(bool, armed, (), (override));
};

FARKAS_PRIVATE(Safe, stage_, int);
