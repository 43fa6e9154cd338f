/* Builds a float or double from its bits, for a NaN with a payload. */
static __attribute__((unused)) float farkas_float(__UINT32_TYPE__ bits)
{
    union { __UINT32_TYPE__ bits; float value; } both;

    both.bits = bits;
    return both.value;
}

static __attribute__((unused)) double farkas_double(unsigned long long bits)
{
    union { unsigned long long bits; double value; } both;

    both.bits = bits;
    return sizeof(double) == sizeof bits ? both.value : __builtin_nan("");
}
