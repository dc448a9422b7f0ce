package org.quorate.guest.qemu.config;

import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.quorate.guest.qemu.config.Arguments.Slot;

/** Builds the arguments that describe a VM to QEMU. The same configuration, layout and machine type give the same devices on each node. */
public final class CommandLine {
    private final VmConfig config;
    private final Host host;
    private final Arguments arguments;

    private CommandLine(VmConfig config, Host host) {
        this.config = config;
        this.host = host;
        arguments = new Arguments(host.layout(), config.board);
    }

    /**
     * Returns the arguments. Those of {@code args} come last.
     *
     * @param config has no problems, and a volume for each of its {@link VmConfig#volumeKeys}
     */
    public static List<String> build(VmConfig config, Host host) {
        return new CommandLine(config, host).build();
    }

    /** Returns the name of the block node that has a volume's format. */
    public static String blockNode(String key) {
        return "drive-" + key;
    }

    /** Returns the arguments of {@code blockdev-add} for the volume of a drive, which must have one. */
    public static JsonObject medium(VmConfig config, String key, Host.Backing backing) {
        var drive = config.drives.stream()
                .filter(other -> other.key().equals(key))
                .findFirst()
                .orElseThrow();
        return Disks.volume(config, key, drive.access(), drive.cdrom(), backing);
    }

    /** Returns the value of {@code -chardev} for a listening Unix socket. */
    public static String socket(String id, Path path) {
        return new Option("socket")
                .with("id", id)
                .with("path", path)
                .with("server", true)
                .with("wait", false)
                .toString();
    }

    private List<String> build() {
        addBoard();
        addMemory();
        addIdentity();
        addDisplay();
        addChannels();
        var disks = new Disks(config, host, arguments);
        disks.addFlash();
        config.drives.forEach(disks::addDrive);
        config.nics().forEach(this::addNic);
        config.peripherals.forEach(device -> device.addTo(arguments));
        config.tpm().ifPresent(_ -> addTpm());
        config.extraArguments.forEach(arguments::add);
        return List.copyOf(arguments.toList());
    }

    private void addBoard() {
        var board = config.board;
        boolean secure = config.uefi() && config.firmware().secure(board.q35());
        arguments.add("-nodefaults");
        arguments.add("-no-user-config");
        arguments.add(
                "-machine",
                new Option("")
                        .with("type", host.machine().orElse(board.machine()))
                        .with("usb", isProxmox() ? !board.q35() : hasTablet())
                        .withIf(board.arm(), "gic-version", 3)
                        .withIf(!board.acpi(), "acpi", false)
                        .withIf(!board.mergePages(), "mem-merge", false)
                        .withIf(config.consoles.display().type().startsWith("serial"), "graphics", false)
                        .withIf(secure, "smm", true)
                        .withIf(config.uefi(), "pflash0", "flash-code")
                        .withIf(config.uefi(), "pflash1", "flash-vars"));
        if (secure) {
            arguments.add("-global", "driver=cfi.pflash01,property=secure,value=on");
        }
        if (isProxmox() && board.hasNativeHotplug()) {
            arguments.add("-global", "ICH9-LPC.acpi-pci-hotplug-with-bridge-support=off");
        }
        arguments.add("-accel", host.kvm() ? "kvm" : "tcg");
        arguments.add("-smp", config.processors.topology());
        arguments.add(
                "-cpu", board.arm() ? config.processors.armCpu() : config.processors.cpu(host.kvm(), enlightenments()));
        arguments.add(
                "-rtc",
                new Option("")
                        .with("base", board.clockBase())
                        .withIf(board.driftFix() && !board.arm(), "driftfix", "slew"));
        arguments.add("-boot", "strict=on,reboot-timeout=1000");
        if (!board.reboot()) {
            arguments.add("-no-reboot");
        }
    }

    private boolean isProxmox() {
        return host.layout() == Layout.PROXMOX;
    }

    private List<String> enlightenments() {
        var system = config.board.system();
        if (!isProxmox() || !system.startsWith("win")) {
            return config.board.windows() ? List.of("relaxed", "vapic", "time", "spinlocks") : List.of();
        }
        return system.equals("win7") && config.uefi()
                ? List.of()
                : List.of(
                        "relaxed",
                        "vapic",
                        "time",
                        "spinlocks",
                        "reset",
                        "vpindex",
                        "runtime",
                        "synic",
                        "stimer",
                        "ipi");
    }

    private void addMemory() {
        int memory = config.board.memory();
        arguments.add("-m", memory);
        int nodes = config.board.numa() ? config.processors.sockets() : 0;
        int cores = config.processors.cores();
        for (int node = 0; node < nodes; node++) {
            int size = memory / nodes + (node == 0 ? memory % nodes : 0);
            arguments.add(
                    "-object",
                    new Option("memory-backend-ram").with("id", "ram" + node).with("size", size + "M"));
            arguments.add(
                    "-numa",
                    new Option("node")
                            .with("nodeid", node)
                            .with("cpus", node * cores + "-" + ((node + 1) * cores - 1))
                            .with("memdev", "ram" + node));
        }
        if (config.board.balloon()) {
            arguments.device(new Option("virtio-balloon-pci").with("id", "balloon0"), Slot.BALLOON);
        }
    }

    private void addIdentity() {
        var identity = config.identity;
        arguments.add("-name", new Option("").with("guest", identity.name().orElse("vm" + config.guest.id())));
        if (!identity.smbios().isEmpty()) {
            var system = new Option("type=1");
            identity.smbios().forEach(system::with);
            arguments.add("-smbios", system);
        }
        identity.generation()
                .filter(_ -> !config.arm())
                .ifPresent(id -> arguments.device(new Option("vmgenid").with("guid", id)));
    }

    private boolean hasTablet() {
        return config.consoles.tablet() && config.consoles.display().device().isPresent();
    }

    private void addDisplay() {
        var display = config.consoles.display();
        arguments.add("-display", "none");
        display.device().ifPresent(device -> {
            var card = new Option(config.arm() ? "virtio-gpu-pci" : device).with("id", "vga");
            if (config.arm()) {
                arguments.device(new Option("qemu-xhci"), Slot.USB);
                arguments.device(new Option("usb-kbd").with("port", 2));
            }
            if (display.memory() > 0 && (config.arm() || display.type().equals("virtio"))) {
                card.with("max_hostmem", (long) display.memory() << 20);
            } else if (display.memory() > 0) {
                card.with("vgamem_mb", display.memory());
            }
            arguments.display(card);
            arguments.add(
                    "-vnc",
                    new Option("").with("vnc", "unix:" + host.directory().resolve(Host.DISPLAY)));
            config.consoles.keyboard().ifPresent(layout -> arguments.add("-k", layout));
        });
        if (hasTablet()) {
            arguments.device(new Option("usb-tablet")
                    .with("id", "tablet")
                    .withIf(isProxmox() && config.board.q35(), "bus", "ehci.0")
                    .with("port", 1));
        }
    }

    private void addChannels() {
        var serials = config.consoles.serials();
        serials.forEach(port -> addSerial("serial" + port, port));
        if (config.consoles.agent().filter(Consoles.Channel::isa).isPresent()) {
            int port = 0;
            while (serials.contains(port)) {
                port++;
            }
            addSerial(Host.AGENT, port);
        } else if (config.consoles.agent().isPresent()) {
            addSocket(Host.AGENT);
            arguments.device(new Option("virtio-serial-pci").with("id", "channels"), Slot.AGENT);
            arguments.device(
                    new Option("virtserialport").with("chardev", Host.AGENT).with("name", "org.qemu.guest_agent.0"));
        }
    }

    private void addSerial(String name, int port) {
        addSocket(name);
        if (config.arm()) {
            arguments.add("-serial", "chardev:" + name);
        } else {
            arguments.device(new Option("isa-serial").with("chardev", name).with("index", port));
        }
    }

    private void addTpm() {
        arguments.add(
                "-chardev",
                new Option("socket")
                        .with("id", "tpm")
                        .with("path", host.directory().resolve(Tpm.SOCKET)));
        arguments.add("-tpmdev", "emulator,id=tpm,chardev=tpm");
        arguments.device(new Option(config.arm() ? "tpm-tis-device" : "tpm-tis").with("tpmdev", "tpm"));
    }

    private void addSocket(String name) {
        arguments.add("-chardev", socket(name, host.directory().resolve(name)));
    }

    private void addNic(Nic nic) {
        var tap = Objects.requireNonNull(host.taps().get(nic.key()), nic.key());
        boolean virtio = nic.model().equals("virtio");
        boolean multiqueue = nic.queues() > 1;
        arguments.add(
                "-netdev",
                new Option("tap")
                        .with("id", "tap-" + nic.key())
                        .with("ifname", tap.name())
                        .with("script", "no")
                        .with("downscript", "no")
                        .withIf(virtio && host.kvm() && host.vhost(), "vhost", true)
                        .withIf(multiqueue, "queues", nic.queues()));
        arguments.device(
                new Option(virtio ? "virtio-net-pci" : nic.model())
                        .with("id", nic.key())
                        .with("netdev", "tap-" + nic.key())
                        .with("mac", nic.mac())
                        .withOptional("bootindex", config.boot.index(nic.key()))
                        .withIf(nic.mtu() > 0, "host_mtu", nic.mtu() == 1 ? tap.mtu() : nic.mtu())
                        .withIf(multiqueue, "mq", true)
                        .withIf(multiqueue, "vectors", 2 * nic.queues() + 2),
                Slot.nic(nic.index()));
    }
}
