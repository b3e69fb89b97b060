package io.productify.bench.spring;

import java.security.GeneralSecurityException;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Holds one of Tomcat's threads for as long as the request says, so the client sets the mix. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class SleepingService {

  public static void main(String[] arguments) {
    SpringApplication.run(SleepingService.class, arguments);
  }

  @GetMapping("/${spring.application.name}")
  String sleep(@RequestParam(defaultValue = "0") long millis, @RequestParam(defaultValue = "0") int rounds)
      throws InterruptedException, GeneralSecurityException {
    if (rounds > 0) {
      SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
          .generateSecret(new PBEKeySpec("password".toCharArray(), new byte[8], rounds, 256));
    }
    Thread.sleep(millis);
    return "ok\n";
  }
}
