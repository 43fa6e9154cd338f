package org.farkas.app.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.report.coverage.TestCase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InputDisplayTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          h=NULL; h->name[74]=1; *h, the rest=0; hx=2 | h=NULL; hx=2
          t=object *t; t[0].s=NULL; t->pos=3; *t[0].s=1 | t[0].s=NULL; t->pos=3
          t=NULL; t[0].s=object *t[0].s; t[0].s[0]=1 | t=NULL
          p=object *p; q=object *p; *p=1; *q=2 | q=p; *p=1
          p=NULL; q=object *p; *p=1; *q=2 | p=NULL; q=object *p; *p=1
          p=object *p; p->next=object *p | p->next=p
          call 2: p=object call 2: *p; call 2: p->x=2 | call 2: p->x=2
          call 2: p=NULL; call 2: *p=1 | call 2: p=NULL
          p=object *p | p=not NULL
          p=object *p + 4 bytes; p[0]=1; p[1]=2 | p=object *p + 4 bytes; p[0]=1; p[1]=2
          p=NULL; ((struct s *)p)->n=1 | p=NULL
          p=0x40; *p=1; *argument 2 of f=3 | p=0x40; *p=1; *argument 2 of f=3
          a[0]=0; a[1]=0; a[2]=7; a[3]=0; a[5]=0 | a[0..1]=0; a[2]=7; a[3]=0; a[5]=0
          a[0].x=1; a[0].y=2; a[1].x=1; a[1].y=3 | a[0..1].x=1; a[0].y=2; a[1].y=3
          m[0][0]=0; m[0][1]=0; m[1][0]=0; m[1][1]=0 | m[0..1][0..1]=0
          """)
  void showsReachableInputsAndFoldsEqualElements(String stored, String shown) {
    List<TestCase.Input> inputs =
        Stream.of(stored.split("; "))
            .map(each -> each.split("=", 2))
            .map(each -> new TestCase.Input(each[0], each[1]))
            .toList();

    assertThat(
            InputDisplay.of(inputs).stream()
                .map(each -> each.path() + "=" + each.value())
                .collect(Collectors.joining("; ")))
        .isEqualTo(shown);
  }
}
