package org.farkas.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The models of lists, hash tables, string streams and locks against a program of g++. */
class CppLibraryModelsTest {
  private static final String TEXT =
      """
      #include <climits>
      #include <list>
      #include <mutex>
      #include <shared_mutex>
      #include <sstream>
      #include <string>
      #include <unordered_map>
      #include <unordered_set>
      static unsigned long long hash;
      static void note(unsigned long long value) { hash = hash * 1000003 + value; }
      namespace lists {
      unsigned long long run(unsigned) {
        hash = 1;
        std::list<int> one = {5, 1, 4, 2}, other = {9, 8}, none;
        one.splice(++one.begin(), other);
        one.reverse();
        for (int each : one) note(each);
        one.swap(none);
        other = {7};
        other.swap(none);
        other.sort();
        other.pop_front();
        for (auto *list : {&one, &other, &none}) for (auto it = list->rbegin(); it != list->rend(); ++it) note(*it);
        return hash;
      } }
      namespace tables {
      unsigned long long run(unsigned) {
        hash = 1;
        std::unordered_set<unsigned> numbers;
        for (unsigned i = 0; i < 140; i++) { numbers.insert(i * 7919); note(numbers.bucket_count()); }
        for (unsigned each : numbers) note(each);
        for (unsigned least = 0; least < 1109; least += 1 + least / 16) note(std::unordered_set<int>(least).bucket_count());
        std::unordered_map<std::string, int> names;
        for (std::string key; key.size() < 20; key += char(200 + key.size())) names[key] = key.size();
        for (auto &each : names) note(each.second);
        return hash;
      } }
      namespace streams {
      struct Logger : std::ostream { Logger() : std::ostream(nullptr) {} };
      static void write(std::ostream &out) {
        out << "a" << std::string("b\\0c", 3) << 'd' << INT_MIN << 0u << true << ULLONG_MAX << short(-7) << std::endl;
        out.write("xyz", 2).put('!').flush();
      }
      unsigned long long run(unsigned) {
        hash = 1;
        std::ostringstream one;
        std::stringstream other;
        Logger logger;
        write(one), write(other), write(logger);
        for (char each : one.str() + other.str()) note(each);
        return hash;
      } }
      namespace locks {
      unsigned long long run(unsigned) {
        hash = 1;
        std::mutex plain;
        std::recursive_mutex recursive;
        std::shared_mutex shared;
        for (int i = 0; i < 2; i++) note(plain.try_lock() + 2 * recursive.try_lock() + 4 * shared.try_lock_shared());
        plain.unlock(), recursive.unlock(), recursive.unlock(), shared.unlock_shared();
        note(shared.try_lock());
        shared.unlock_shared();
        note(shared.try_lock());
        note(shared.try_lock_shared());
        shared.unlock();
        return hash;
      } }
      namespace diamond {
      struct Top { int id = 3; virtual int get() { return id; } virtual ~Top() { note(get()); } };
      struct Left : virtual Top { int a = 5; Left() { note(get()); } int get() override { return a + id; } };
      struct Right : virtual Top { long b = 7; Right() { id++; } };
      struct Both : Left, Right { int get() override { return a * b + id; } };
      unsigned long long run(unsigned) {
        hash = 1;
        Right *right = new Both;
        note(right->get());
        delete static_cast<Top *>(right);
        return hash;
      } }
      """;

  @TempDir Path folder;

  @Test
  @InTier(Tier.ALL)
  void theyBehaveAsTheLibraryDoes() throws Exception {
    List<String> programs = List.of("lists", "tables", "streams", "locks", "diamond");
    assertThat(CppDifferential.differences(TEXT, programs, folder)).isEmpty();
  }
}
