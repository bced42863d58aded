# An image that runs scripts/localnet. Built from the root of the repository, after engine/build.
FROM debian:bookworm-slim
RUN useradd --create-home mars && install --directory --owner mars /home/mars/.marsd
COPY engine/bin/wasmd engine/bin/libwasmvm.so /opt/mars/engine/bin/
COPY LICENSE.singlepass /opt/mars/
COPY engine/healthy /opt/mars/engine/
COPY packages/marsd/assets/accounts /opt/mars/packages/marsd/assets/
COPY scripts/localnet /opt/mars/scripts/
COPY scripts/tools/lib.sh scripts/tools/chain.sh /opt/mars/scripts/tools/
ENV WASMD=/opt/mars/engine/bin/wasmd
USER mars
EXPOSE 26657 1317 9090
HEALTHCHECK --interval=3s --timeout=10s --start-period=30s CMD ["/opt/mars/engine/healthy"]
ENTRYPOINT ["/opt/mars/scripts/localnet", "--listen", "0.0.0.0"]
