# The image, for who has an engine and no JDK. In a clone: docker build -f dist/image/Dockerfile -t moldau .
FROM maven:3-eclipse-temurin-25 AS build
COPY . /clone
WORKDIR /clone
RUN mvn -B -ntp -Pdist -pl dist -am package -Dmaven.test.skip=true -Dpackages="tree image" \
 && mkdir /image && for layer in dist/target/image/layers/*.tar; do tar -xpf "$layer" -C /image --numeric-owner; done

# dist/image/pack.sh reads this stage too: one variable, label or port a line, without quotes.
FROM scratch
COPY --from=build /image /
LABEL org.opencontainers.image.title=Moldau
LABEL org.opencontainers.image.licenses=Apache-2.0
ENV PATH=/usr/local/bin:/usr/bin:/opt/kafka/bin:/opt/kafka/runtime/bin
ENV JAVA_HOME=/opt/kafka/runtime
ENV LANG=C.UTF-8
EXPOSE 9092
VOLUME /etc/kafka/secrets /mnt/shared/config /var/lib/kafka/data
# By its number, so that Kubernetes' runAsNonRoot can tell.
USER 1000:1000
WORKDIR /
CMD ["/etc/kafka/docker/run"]
