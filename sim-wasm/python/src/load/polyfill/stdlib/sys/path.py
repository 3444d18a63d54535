# Programs add folders to this list to find their own files. Netsplit has found them before the program starts.
path = [""]
