package org.farkas.emit.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.farkas.emit.cpp.ExpectedArgument.Kind;
import org.farkas.source.CType;
import org.farkas.source.CppStub;
import org.farkas.source.CppStub.Access;
import org.farkas.source.CppStub.Part;
import org.farkas.source.cpp.CppMock;
import org.junit.jupiter.api.Test;

class MockMatchersTest {
  private static final Optional<CType> NUMBER = Optional.of(CType.Int.UNSIGNED);

  private static String call(String type, List<Part> parts, ExpectedArgument... expected) {
    CppStub stub =
        new CppStub(
            "send", "Bus::send()", "Bus", "", 1, List.of(), parts, "void", "", List.of(), false);
    return new MockMatchers(stub, new CppMock.Method("send", List.of(type), false))
        .call(List.of(expected));
  }

  @Test
  void membersAndGettersAreMatchedByName() {
    List<Part> parts =
        List.of(
            new Part(0, Access.FIELD, "id", NUMBER),
            new Part(0, Access.GETTER, "name", Optional.empty()));
    assertThat(
            call(
                "const Frame &",
                parts,
                new ExpectedArgument(Kind.NUMBER, "3u"),
                new ExpectedArgument(Kind.TEXT, "\"a.b\"")))
        .isEqualTo(
            "send(testing::AllOf(testing::Field(&Frame::id, 3u), testing::Property(&Frame::name,"
                + " testing::Eq(\"a.b\"))))");
    assertThat(call("const Frame &", parts, ExpectedArgument.ANY, ExpectedArgument.ANY))
        .isEqualTo("send");
  }

  @Test
  void theMembersOfANullPointerAreNotMatched() {
    List<Part> parts =
        List.of(
            new Part(0, Access.VALUE, "", Optional.empty()),
            new Part(0, Access.FIELD_OF_POINTEE, "id", NUMBER));
    ExpectedArgument zero = new ExpectedArgument(Kind.NUMBER, "0u");
    assertThat(call("const Frame *", parts, new ExpectedArgument(Kind.NULL, "nullptr"), zero))
        .isEqualTo("send(testing::IsNull())");
    assertThat(call("const Frame *", parts, ExpectedArgument.ANY, zero))
        .isEqualTo("send(testing::Field(&Frame::id, 0u))");
  }
}
