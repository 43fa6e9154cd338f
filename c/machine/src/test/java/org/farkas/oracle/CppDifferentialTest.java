package org.farkas.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The machine and its models of the C++ library against programs that g++ has built. */
@InTier(Tier.GATE)
class CppDifferentialTest {
  private static final int HIERARCHIES = 200;
  private static final int BATCH = 2;

  @TempDir Path folder;

  static IntStream firstSeeds() {
    return IntStream.iterate(1, seed -> seed <= HIERARCHIES, seed -> seed + BATCH);
  }

  @ParameterizedTest
  @MethodSource("firstSeeds")
  @Sampled(every = HIERARCHIES / BATCH)
  void hierarchiesBehaveAsTheyDoNatively(int firstSeed) throws Exception {
    assertThat(CppDifferential.hierarchies(firstSeed, BATCH, folder)).isEmpty();
  }

  @Test
  void aStoreAtAnInputIndexLeavesTheVirtualTableOfASmallObject() throws Exception {
    String text =
        """
        namespace ring {
        struct Ring { unsigned values[2] = {}; virtual unsigned last() { return values[1]; } };
        unsigned long long run(unsigned x) { Ring ring, *p = &ring; p->values[x % 2] = x; return p->last(); }
        }
        """;
    assertThat(CppDifferential.differences(text, List.of("ring"), folder)).isEmpty();
  }

  @Test
  @InTier(Tier.ALL)
  void theModelsBehaveAsTheLibraryDoes() throws Exception {
    String text =
        """
        #include <algorithm>
        #include <map>
        #include <stdexcept>
        #include <string>
        #include <vector>
        static unsigned long long hash;
        static void note(unsigned value) { hash = hash * 1000003 + value; }
        static void note(const char *text) { while (*text) note(*text++); }
        namespace trees { // the comparisons show the shape of the tree
        struct Less { bool operator()(int a, int b) const { note(a * 64 + b); return a < b; } };
        unsigned long long run(unsigned x) {
          hash = 1;
          unsigned state = 0;
          while (state < (x & 15)) state++;
          std::map<int, int, Less> map;
          for (int i = 0; i < 400; i++) {
            state = state * 1103515245 + 12345;
            auto found = map.find(state >> 16 & 63);
            if (state >> 30 & 1 && i < 200) map[state >> 16 & 63] = i;
            else if (found != map.end()) map.erase(found);
            if (!map.empty()) note(map.begin()->first * 64 + map.rbegin()->first);
          }
          for (auto &each : map) note(each.second);
          for (auto each = map.rbegin(); each != map.rend(); ++each) note(each->first);
          return hash;
        } }
        namespace startup {
        const std::map<std::string, int> names = {{"a name that needs the heap", 1}, {"b", 2}};
        std::vector<int> grown = {3, 1, 2};
        struct Registered { Registered(int n) { grown.push_back(n + names.at("b")); } } first(7), second(9);
        unsigned long long run(unsigned) {
          hash = 1;
          for (auto &each : names) note(each.first.c_str());
          grown.reserve(grown.capacity() + 1);
          std::vector<int> sorted = grown;
          std::sort(sorted.begin(), sorted.end());
          for (int each : sorted) note(each);
          return hash;
        } }
        namespace diamond {
        struct Top { virtual ~Top() {} int id = 0; };
        struct Left : Top { Left() { id = 1; } };
        struct Right : Top { Right() { id = 2; } };
        struct Secret { virtual ~Secret() {} };
        struct Both : Left, Right, private Secret { Secret *secret() { return this; } };
        unsigned long long run(unsigned) {
          hash = 1;
          Both both;
          Top *top = static_cast<Right *>(&both);
          note(dynamic_cast<Left *>(top)->id);
          note(dynamic_cast<Both *>(top) == &both);
          note(dynamic_cast<Secret *>(top) == nullptr);
          note(dynamic_cast<Both *>(both.secret()) == nullptr);
          try { throw both; } catch (Top &) { note(1u); } catch (Secret &) { note(2u); } catch (Right &r) { note(r.id + 7); }
          return hash;
        } }
        namespace messages {
        struct Own : std::exception {};
        unsigned long long run(unsigned) {
          hash = 1;
          std::string text = "computed";
          text.replace(1, 2, text.c_str() + 4);
          for (int i = 0; i < 20; i++) {
            try { try { throw std::domain_error(text + "!"); } catch (std::logic_error e) { note(e.what()); throw Own(); } }
            catch (const std::exception &e) { note(e.what()); note(dynamic_cast<const Own *>(&e) != nullptr); }
          }
          try { throw std::range_error(text.c_str()); } catch (const std::exception &e) { text = "x"; note(e.what()); }
          try { text.reserve(-1); } catch (const std::length_error &e) { note(e.what()); }
          return hash;
        } }
        """;
    assertThat(
            CppDifferential.differences(
                text, List.of("trees", "startup", "diamond", "messages"), folder))
        .isEmpty();
  }
}
