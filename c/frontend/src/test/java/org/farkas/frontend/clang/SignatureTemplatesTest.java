package org.farkas.frontend.clang;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.marks.MarkRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Classes with function types among their template arguments. */
class SignatureTemplatesTest {
  private static final String TEXT =
      """
      template <class Signature> class Hook;
      template <class R, class... A> class Hook<R(A...)> {
       public:
        void bind(R (*target)(A...)) { target_ = target; }
       private:
        R (*target_)(A...) = nullptr;
      };
      int by_value(Hook<void(int)>) { return 1; }
      int nested(const Hook<int(Hook<void()> &, char)> &) { return 2; }
      class Owner {
        struct Secret {};
       public:
        static int hidden(Hook<void(Secret)>) { return 3; }
      };
      """;

  @TempDir Path folder;

  private SourceModel read() throws IOException {
    return ClangFrontEnd.load(
            Files.writeString(
                folder.resolve("unit.cpp"), TEXT + "Hook<int(Hook<void()> &, char)> one;"),
            List.of(),
            List.of(),
            MarkRequest.NONE,
            EntryRequest.DIRECT,
            folder)
        .source();
  }

  @Test
  void areBuiltIfTestsCanNameThem() throws IOException {
    SourceModel source = read();
    assertThat(source.functions())
        .filteredOn(FunctionInfo::callable)
        .extracting(FunctionInfo::name)
        .contains("by_value", "nested", "Hook_void_int_bind");
    assertThat(source.function("Owner_hidden").orElseThrow().cpp().orElseThrow().obstacle())
        .contains("are not supported");
  }
}
