/* What a stub does in one of its calls, counted from 1, besides returning and writing its outputs. */
#define farkas_stub_sets(stub, call, object, value) \
    farkas_plan_effect(&stub##_calls, call, "", &(object), __typeof__(object), value)
#define farkas_stub_fills(stub, call, buffer, type, ...) \
    farkas_plan_effect(&stub##_calls, call, #buffer, 0, type, __VA_ARGS__)
#define farkas_stub_calls_back(stub, call, function, ...) \
    farkas_plan_effect(&stub##_calls, call, #function, 0, long long, 0, ##__VA_ARGS__)
#define farkas_plan_effect(calls, call, name, object, type, ...) \
    (farkas_effects = &(struct farkas_effect){ \
         farkas_effects, calls, call, name, object, (type[]){__VA_ARGS__}, sizeof(type[]){__VA_ARGS__}})

/* For stubs. The last two use the effect that farkas_play() has found. */
#define farkas_play(stub, name) (farkas_played = farkas_play_effects(&stub##_calls, #name))
#define farkas_fill(buffer) \
    __builtin_memcpy((void *)(buffer), (const void *)farkas_played->values, farkas_played->size)
#define farkas_argument(number) (((const long long *)farkas_played->values)[number])

struct farkas_effect {
    const struct farkas_effect *next;
    const int *calls;
    int call;
    const char *name;
    const volatile void *object;
    const volatile void *values;
    unsigned long size;
};
static const struct farkas_effect *farkas_effects, *farkas_played;

/* Sets the objects of the running call, and returns its effect of that name. */
static const struct farkas_effect *farkas_play_effects(const int *calls, const char *name)
{
    const struct farkas_effect *effect, *found = 0;

    for (effect = farkas_effects; effect; effect = effect->next) {
        if (effect->calls == calls && effect->call == *calls) {
            if (effect->object) {
                __builtin_memcpy((void *)effect->object, (const void *)effect->values, effect->size);
            } else if (__builtin_strcmp(effect->name, name) == 0) {
                found = effect;
            }
        }
    }
    return found;
}
