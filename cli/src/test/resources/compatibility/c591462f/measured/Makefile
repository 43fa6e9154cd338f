check:
	$(CC) -o check_sign sign.c tests/check_sign.c
	./check_sign
