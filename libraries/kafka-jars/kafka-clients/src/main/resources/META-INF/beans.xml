<?xml version="1.0" encoding="UTF-8"?>
<!-- There are no beans here. Quarkus needs these classes in its index to choose a channel's serializers, and takes
     only a jar that has Apache's coordinates or this file. -->
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" bean-discovery-mode="none"/>
