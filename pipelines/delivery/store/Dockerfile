ARG BASE=python:3.11-slim
FROM $BASE
RUN python3 -c 'import psycopg2' 2>/dev/null || python3 -m pip install --no-cache-dir psycopg2-binary
COPY server.py /app/
USER nobody
CMD ["python3", "/app/server.py"]
