FROM eclipse-temurin:25-jre
COPY target/shop-0.1.0-SNAPSHOT.jar /shop.jar
USER 1000
CMD ["java", "-jar", "/shop.jar"]
