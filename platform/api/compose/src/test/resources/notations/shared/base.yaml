services:
  base:
    build:
      context: ./api
      args: [TAG, LEVEL=1]
    command: [base, command]
    environment: { A: base, B: base }
    volumes: ["./conf:/conf"]
