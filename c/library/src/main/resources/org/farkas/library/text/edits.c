/* Replaces so many bytes at an offset by a string literal. */
#define farkas_replace(data, at, count, text) farkas_splice(&(data), at, count, text, sizeof(text) - 1)

static __attribute__((unused)) void farkas_splice(
        struct farkas_data *data, size_t at, size_t count, const char *text, size_t size)
{
    char *bytes = malloc(data->size - count + size + 1);

    farkas_require(at + count <= data->size && bytes != NULL, "a sample has become shorter");
    memcpy(bytes, data->bytes, at);
    memcpy(bytes + at, text, size);
    memcpy(bytes + at + size, data->bytes + at + count, data->size - at - count + 1);
    free(data->bytes);
    data->bytes = bytes;
    data->size += size - count;
}
