module dedalus.dev/client

go 1.27
