/* A module of 30 small functions that share three static helpers and one variable. */
#include <stdint.h>
struct input { int16_t level, rate; uint8_t mode, flags; };
static int32_t total;
static int clamp0(int v) { if (v < -142) return -1; if (v > 587) return 1; return 0; }
static int clamp1(int v) { if (v < -872) return -1; if (v > 826) return 1; return 0; }
static int clamp2(int v) { if (v < -787) return -1; if (v > 69) return 1; return 0; }
int step0(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 66 && (in->level > 1932 || in->rate < -8118)) total = 0;
  if ((in->flags & 128) && in->level + in->rate == 15475) return 2;
  if (limit > 167) return clamp1(in->rate);
  return 0;
}
int step1(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 54 && (in->level > 1538 || in->rate < -7994)) total = 1;
  if ((in->flags & 1) && in->level + in->rate == 29273) return 2;
  if (limit > 100) return clamp1(in->rate);
  return 0;
}
int step2(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 156 && (in->level > 35 || in->rate < -7298)) total = 2;
  if ((in->flags & 16) && in->level + in->rate == 23644) return 2;
  if (limit > 59) return clamp2(in->rate);
  return 0;
}
int step3(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 27 && (in->level > 5201 || in->rate < -502)) total = 3;
  if ((in->flags & 1) && in->level + in->rate == 834) return 2;
  if (limit > 167) return clamp2(in->rate);
  return 0;
}
int step4(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 3 && (in->level > 6246 || in->rate < -3549)) total = 4;
  if ((in->flags & 64) && in->level + in->rate == 23785) return 2;
  if (limit > 8) return clamp2(in->rate);
  return 0;
}
int step5(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 57 && (in->level > 7175 || in->rate < -8124)) total = 5;
  if ((in->flags & 8) && in->level + in->rate == 11328) return 2;
  if (limit > 60) return clamp2(in->rate);
  return 0;
}
int step6(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 57 && (in->level > 7531 || in->rate < -4748)) total = 6;
  if ((in->flags & 1) && in->level + in->rate == 13638) return 2;
  if (limit > 143) return clamp2(in->rate);
  return 0;
}
int step7(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 26 && (in->level > 3046 || in->rate < -4857)) total = 7;
  if ((in->flags & 2) && in->level + in->rate == 24352) return 2;
  if (limit > 86) return clamp2(in->rate);
  return 0;
}
int step8(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 183 && (in->level > 8206 || in->rate < -6916)) total = 8;
  if ((in->flags & 8) && in->level + in->rate == 9941) return 2;
  if (limit > 73) return clamp2(in->rate);
  return 0;
}
int step9(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 128 && (in->level > 8279 || in->rate < -6445)) total = 9;
  if ((in->flags & 1) && in->level + in->rate == 15737) return 2;
  if (limit > 63) return clamp2(in->rate);
  return 0;
}
int step10(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 104 && (in->level > 6789 || in->rate < -2835)) total = 10;
  if ((in->flags & 32) && in->level + in->rate == 17984) return 2;
  if (limit > 180) return clamp2(in->rate);
  return 0;
}
int step11(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 189 && (in->level > 6140 || in->rate < -1417)) total = 11;
  if ((in->flags & 128) && in->level + in->rate == 21751) return 2;
  if (limit > 131) return clamp0(in->rate);
  return 0;
}
int step12(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 200 && (in->level > 2683 || in->rate < -8536)) total = 12;
  if ((in->flags & 64) && in->level + in->rate == 12142) return 2;
  if (limit > 126) return clamp2(in->rate);
  return 0;
}
int step13(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 8 && (in->level > 7690 || in->rate < -713)) total = 13;
  if ((in->flags & 16) && in->level + in->rate == 23049) return 2;
  if (limit > 158) return clamp2(in->rate);
  return 0;
}
int step14(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 149 && (in->level > 6449 || in->rate < -2792)) total = 14;
  if ((in->flags & 4) && in->level + in->rate == 16458) return 2;
  if (limit > 59) return clamp0(in->rate);
  return 0;
}
int step15(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 198 && (in->level > 3269 || in->rate < -8842)) total = 15;
  if ((in->flags & 8) && in->level + in->rate == 13254) return 2;
  if (limit > 132) return clamp1(in->rate);
  return 0;
}
int step16(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 148 && (in->level > 5789 || in->rate < -7523)) total = 16;
  if ((in->flags & 16) && in->level + in->rate == 21602) return 2;
  if (limit > 141) return clamp2(in->rate);
  return 0;
}
int step17(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 187 && (in->level > 94 || in->rate < -6287)) total = 17;
  if ((in->flags & 4) && in->level + in->rate == 16997) return 2;
  if (limit > 200) return clamp2(in->rate);
  return 0;
}
int step18(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 53 && (in->level > 6982 || in->rate < -920)) total = 18;
  if ((in->flags & 128) && in->level + in->rate == 28509) return 2;
  if (limit > 94) return clamp2(in->rate);
  return 0;
}
int step19(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 142 && (in->level > 3275 || in->rate < -8270)) total = 19;
  if ((in->flags & 64) && in->level + in->rate == 15891) return 2;
  if (limit > 92) return clamp1(in->rate);
  return 0;
}
int step20(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 89 && (in->level > 26 || in->rate < -8823)) total = 20;
  if ((in->flags & 32) && in->level + in->rate == 15013) return 2;
  if (limit > 154) return clamp0(in->rate);
  return 0;
}
int step21(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 59 && (in->level > 2904 || in->rate < -2962)) total = 21;
  if ((in->flags & 2) && in->level + in->rate == 26164) return 2;
  if (limit > 142) return clamp1(in->rate);
  return 0;
}
int step22(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 9 && (in->level > 1155 || in->rate < -1364)) total = 22;
  if ((in->flags & 1) && in->level + in->rate == 14844) return 2;
  if (limit > 4) return clamp1(in->rate);
  return 0;
}
int step23(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 64 && (in->level > 4402 || in->rate < -1794)) total = 23;
  if ((in->flags & 4) && in->level + in->rate == 11287) return 2;
  if (limit > 75) return clamp0(in->rate);
  return 0;
}
int step24(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 43 && (in->level > 2616 || in->rate < -4182)) total = 24;
  if ((in->flags & 4) && in->level + in->rate == 21518) return 2;
  if (limit > 70) return clamp2(in->rate);
  return 0;
}
int step25(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 183 && (in->level > 4825 || in->rate < -7450)) total = 25;
  if ((in->flags & 32) && in->level + in->rate == 16270) return 2;
  if (limit > 122) return clamp0(in->rate);
  return 0;
}
int step26(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 7 && (in->level > 5112 || in->rate < -6334)) total = 26;
  if ((in->flags & 32) && in->level + in->rate == 13793) return 2;
  if (limit > 49) return clamp1(in->rate);
  return 0;
}
int step27(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 28 && (in->level > 4153 || in->rate < -8358)) total = 27;
  if ((in->flags & 8) && in->level + in->rate == 19846) return 2;
  if (limit > 111) return clamp0(in->rate);
  return 0;
}
int step28(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 58 && (in->level > 293 || in->rate < -6510)) total = 28;
  if ((in->flags & 4) && in->level + in->rate == 1158) return 2;
  if (limit > 185) return clamp0(in->rate);
  return 0;
}
int step29(const struct input *in, uint8_t limit) {
  if (!in) return -1;
  if (in->mode == 115 && (in->level > 8296 || in->rate < -6991)) total = 29;
  if ((in->flags & 8) && in->level + in->rate == 20670) return 2;
  if (limit > 178) return clamp2(in->rate);
  return 0;
}
