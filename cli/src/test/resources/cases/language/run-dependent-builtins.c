// What depends on the run is no obstacle and proves nothing.
// options: --budget 10s

void *caller;
unsigned long long stamp;
int logs(int x) {
  caller = __builtin_return_address(0);
  stamp = __builtin_readcyclecounter();
  return x * 3u == 370368 ? 1 : 0;
}
// open in asks: __builtin_frame_address(0) false
int asks(void) { return __builtin_frame_address(0) ? 1 : 0; }
