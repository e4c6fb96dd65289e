FROM python:3.11-slim
RUN python3 -m pip install --no-cache-dir --disable-pip-version-check pg8000 redis
WORKDIR /app
COPY . .
USER nobody
EXPOSE 8000
CMD ["python3", "server.py"]
