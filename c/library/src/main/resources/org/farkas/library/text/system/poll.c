struct farkas_descriptor { int number; short asked, ready; };

/* Descriptors are always ready. */
int farkas_system_poll(struct farkas_descriptor *all, unsigned long count)
{
    unsigned long i;

    for (i = 0; i < count; i++) {
        all[i].ready = all[i].asked & 5; /* POLLIN and POLLOUT */
    }
    return (int)count;
}
