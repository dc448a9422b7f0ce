package org.quorate.guest.qemu.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.guest.GuestSpec;
import org.quorate.storage.Volume;

class CommandLineTest {
    private static final String WIZARD = """
            agent: 1
            boot: order=scsi0;ide2;net0
            cores: 2
            cpu: x86-64-v2-AES
            ide2: local:iso/debian.iso,media=cdrom,size=754M
            memory: 2048
            meta: creation-qemu=10.0.2,ctime=1767225600
            name: web
            net0: virtio=BC:24:11:2A:3B:4C,bridge=vmbr0,firewall=1
            numa: 0
            ostype: l26
            scsi0: local-lvm:vm-100-disk-0,iothread=1,size=32G
            scsihw: virtio-scsi-single
            smbios1: uuid=5b0f1c1e-8c5d-4b7e-9a55-0d6c3f1f2a10
            sockets: 1
            vmgenid: 0c9e3c52-62f1-4f0b-8a31-7a2f4d9b6e01
            """;

    private static VmConfig config(String lines, Map<String, Volume> volumes) {
        var settings = new HashMap<String, String>();
        lines.lines().map(line -> line.split(": ", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
        return new VmConfig(new GuestSpec(100, settings, List.of(), volumes));
    }

    private static Volume volume(String path, String format) {
        return new Volume("s:v", Path.of(path), format, "images", 1 << 20, OptionalLong.empty(), false);
    }

    private static List<String> arguments(String lines) {
        return arguments(lines, Layout.PROXMOX);
    }

    private static List<String> arguments(String lines, Layout layout) {
        var volumes = new HashMap<String, Volume>();
        config(lines, Map.of()).volumeKeys().forEach(key -> volumes.put(key, volume("/" + key, "raw")));
        var config = config(lines, volumes);
        assertThat(config.problems()).isEmpty();
        return CommandLine.build(
                config,
                new Host(
                        Path.of("/run/100"),
                        Optional.empty(),
                        layout,
                        Optional.of(Path.of("/code")),
                        true,
                        true,
                        Map.of("scsi0", Host.Backing.DEVICE),
                        Map.of("net0", new Host.Tap("tap100i0", 1500))));
    }

    @Test
    void translatesWhatProxmoxVesWizardWrites() {
        assertThat(arguments(WIZARD))
                .containsSequence("-m", "2048")
                .containsSequence("-smp", "cpus=2,sockets=1,cores=2,maxcpus=2")
                .contains(
                        "qemu64,cx16=on,lahf-lm=on,popcnt=on,pni=on,sse4.1=on,sse4.2=on,ssse3=on,aes=on,enforce=on",
                        "virtio-scsi-pci,id=scsihw0,iothread=iothread-scsi0,bus=pci.3,addr=0x1",
                        "scsi-hd,bus=scsihw0.0,device_id=drive-scsi0,scsi-id=0,lun=0,id=scsi0,bootindex=100,drive=drive-scsi0",
                        "ide-cd,bus=ide.1,unit=0,id=ide2,bootindex=101,drive=drive-ide2",
                        "virtio-net-pci,id=net0,netdev=tap-net0,mac=bc:24:11:2a:3b:4c,bootindex=102,bus=pci.0,addr=0x12")
                .anyMatch(word -> word.contains("\"driver\":\"host_device\"") && word.contains("\"direct\":true"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scsihw: megasas;scsi3: s:v   | device_id=drive-scsi3,scsi-id=0,lun=3 | scsihw0.0,scsi-id=3,
            scsihw: pvscsi;scsi9: s:v    | drive-scsi9,scsi-id=9,                | scsihw0.0,scsi-id=9,
            scsi15: s:v                  | id=scsihw2,bus=pci.4,addr=0x1         | id=scsihw2,bus=pci.2,addr=0x12
            machine: q35;ide1: s:v       | bus=ide.2,unit=0                      | bus=ide.1,unit=0
            machine: q35;virtio6: s:v    | id=pci.2,chassis_nr=3,bus=legacy      | id=pci.2,chassis_nr=3,bus=pci.0
            virtio6: s:v                 | id=pci.1,chassis_nr=1,bus=pci.0       | id=pci.2,chassis_nr=3,bus=pci.0
            machine: q35                 | id=tablet,bus=ehci.0,port=1           | id=tablet,port=1
            ostype: win11                | hv-synic=on,hv-stimer=on,hv-ipi=on    | hv-time=on,hv-spinlocks=0x1fff
            """)
    void eachLayoutHasItsOwnAddresses(String lines, String proxmox, String released) {
        var text = lines.replace(';', '\n');
        assertThat(arguments(text, Layout.PROXMOX)).anyMatch(word -> word.contains(proxmox));
        assertThat(arguments(text, Layout.RELEASE_0_2))
                .anyMatch(word -> word.contains(released))
                .noneMatch(word -> word.contains(proxmox));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            machine: q35;ostype: l26                                   | true
            machine: q35;ostype: l26;meta: creation-qemu=6.0.0,ctime=1 | true
            machine: q35;ostype: l26;meta: creation-qemu=6.1.0,ctime=1 | false
            machine: q35;ostype: l26;meta: creation-qemu=10.0.2        | false
            machine: pc-q35-7.2;ostype: l26                            | false
            machine: q35                                               | false
            ostype: l26                                                | false
            """)
    void oldLinuxOnQ35KeepsNativeHotplug(String lines, boolean kept) {
        var text = lines.replace(';', '\n');
        var option = "ICH9-LPC.acpi-pci-hotplug-with-bridge-support=off";
        assertThat(arguments(text).contains(option)).isEqualTo(kept);
        assertThat(arguments(text, Layout.RELEASE_0_2)).doesNotContain(option);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ostype: win10                                       | pc-i440fx-5.1
            ostype: win10;meta: creation-qemu=9.0.2             | pc-i440fx-5.1
            ostype: win11;machine: q35;meta: creation-qemu=9.1.0 | pc-q35-9.1
            ostype: win11;machine: pc-q35-7.2                   | none
            ostype: l26;meta: creation-qemu=10.0.2              | none
            """)
    void windowsKeepsItsMachineVersion(String lines, String machine) {
        var config = config(lines.replace(';', '\n'), Map.of());
        assertThat(config.pinnedVersion().map(config::machine).orElse("none")).isEqualTo(machine);
    }

    @Test
    void windows7HasNoEnlightenmentsUnderUefi() {
        assertThat(arguments("ostype: win7\nbios: ovmf")).noneMatch(word -> word.contains("hv-"));
    }

    @Test
    void readsTheOldFormOfTheBootOrder() {
        assertThat(arguments("boot: dc\nbootdisk: virtio0\nide0: s:a\nvirtio0: s:b\nide2: none,media=cdrom"))
                .filteredOn(word -> word.contains("bootindex"))
                .satisfiesExactly(
                        cd -> assertThat(cd).contains("id=ide2,bootindex=100"),
                        disk -> assertThat(disk).contains("id=virtio0,bootindex=101"));
    }

    @Test
    void textStaysInsideItsValue() {
        assertThat(arguments("name: -S,process=x\nsmbios1: base64=1,serial=YSxmaWxlPS94\nide0: nbd:unix:/x"))
                .containsSequence("-name", "guest=-S,,process=x")
                .containsSequence("-smbios", "type=1,serial=a,,file=/x")
                .noneMatch(word -> word.contains("nbd"));
    }

    @Test
    void argsAreSplitButNotExpanded() {
        assertThat(arguments("args: -a 'b c'  \"$HOME\" d\\ e '' ;")).endsWith("-a", "b c", "$HOME", "d e", "", ";");
    }

    @Test
    void aRawVolumeCannotBeDeclaredAnImage() {
        assertThat(config("ide0: s:v,format=qcow2", Map.of("ide0", volume("/v", "raw")))
                        .problems())
                .containsEntry("ide0", "s:v has the format raw; correct or remove format=");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hostpci0 | 01:00                                     | passthrough
            tpmstate0| s:v,format=qcow2                          | use one of raw
            cpulimit | 129                                       | from 0 to 128
            ide2     | local:vm-100-cloudinit                    | add media=cdrom
            citype   | opennebula                                | not supported
            cicustom | user=/etc/shadow                          | STORAGE:snippets/FILE
            sshkeys  | 100%                                      | percent-encoded
            sshkeys  | /root/id.pub                              | file name
            ipconfig0| ip=192.0.2.1                              | ADDRESS/PREFIX
            ipconfig0| ip=192.0.2.256/24                         | IPv4 address
            ipconfig0| ip6=::1/129                               | prefix length
            ipconfig0| ip=dhcp,gw=192.0.2.1                      | static address
            rng0     | /etc/shadow                               | not supported
            usb0     | host=1-2                                  | passthrough
            vga      | virtio-gl                                 | not supported
            vmstate  | s:v                                       | saved memory
            ide4     | s:v                                       | not supported
            ide2     | cdrom,media=cdrom                         | host's CD drive
            ide0     | s:v,file=/etc/shadow                      | file is given twice
            ide0     | s:v,backing.filename=/x                   | backing.filename is not supported
            ide0     | s:v,ro=1                                  | ro is not supported
            scsi0    | s:v,mbps_rd=10                            | mbps_rd is not supported
            scsi0    | s:v,snapshot=1                            | snapshot is not supported
            scsi0    | s:v,aio=native,cache=writeback            | aio=native
            net0     | virtio,bridge=vmbr0,rate=10               | rate is not supported
            net0     | virtio,bridge=vmbr0,script=/bin/sh        | script is not supported
            net0     | virtio,bridge=-force                      | bridge must be
            net0     | virtio,bridge=vmbr0,tag=4095              | tag must be
            net0     | virtio=01:00:00:00:00:01,bridge=vmbr0     | unicast
            net0     | virtio                                    | without a bridge
            serial0  | /dev/ttyS0                                | socket
            vga      | serial1                                   | has no serial1
            cpu      | -S                                        | CPU model
            cpu      | kvm64,flags=+vmx                          | 'vmx' is not supported
            machine  | pc,firmware=/x                            | firmware is not supported
            machine  | none                                      | type must be
            keyboard | ../../etc/shadow                          | layout
            smbios1  | file=/etc/shadow                          | file is not supported
            smbios1  | base64=1,sku=AA==                         | control character
            memory   | 32,slots=2                                | whole number
            vcpus    | 2                                         | from 1 to 1
            balloon  | 1024                                      | from 0 to 512
            boot     | order=hostpci0                            | drive or NIC
            args     | -name "open                               | inside quotes
            """)
    void refusesByName(String key, String value, String problem) {
        var problems = config(key + ": " + value, Map.of()).problems();
        assertThat(problems).containsOnlyKeys(key);
        assertThat(problems.get(key)).contains(problem);
    }
}
