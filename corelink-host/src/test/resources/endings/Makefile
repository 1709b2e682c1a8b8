all: first second

first second:
	$(TRAIN)
