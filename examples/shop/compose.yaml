name: shop

x-api: &api
  build: ./api
  environment:
    DATABASE: db:5432
    CACHE: cache:6379
  secrets: [db-password]

services:
  proxy:
    image: nginx:1.28
    ports: ["8080:80"]
    volumes:
      - ./nginx.conf:/etc/nginx/nginx.conf:ro
    depends_on:
      api: {condition: service_healthy}

  api:
    <<: *api
    deploy:
      replicas: 2
      resources:
        limits: {cpus: "0.5", memory: 128M}
    healthcheck:
      test: [CMD, python3, -c, "import socket; socket.create_connection(('127.0.0.1', 8000))"]
      interval: 5s
      start_period: 1m
    depends_on:
      migrate: {condition: service_completed_successfully}
      cache: {condition: service_healthy}

  migrate:
    <<: *api
    command: [python3, migrate.py]
    depends_on:
      db: {condition: service_healthy}

  db:
    image: postgres:15
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db-password
    secrets: [db-password]
    volumes:
      - data:/var/lib/postgresql/data
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U postgres
      interval: 5s
      start_period: 2m

  cache:
    image: redis:7
    healthcheck:
      test: redis-cli ping
      interval: 5s

volumes:
  data:

secrets:
  db-password:
    environment: DB_PASSWORD
